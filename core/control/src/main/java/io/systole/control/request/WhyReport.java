package io.systole.control.request;

import io.systole.cib.document.Element;
import io.systole.control.ClusterView;
import io.systole.control.DomainTrouble;
import io.systole.control.RequestedConstraints;
import io.systole.control.Snapshot;
import io.systole.control.text.HostStateText;
import io.systole.model.NodeName;
import io.systole.scheduler.explain.NodeChoice;
import io.systole.scheduler.explain.NodeRating;
import io.systole.scheduler.explain.Why;
import io.systole.scheduler.explain.WhyNot;
import io.systole.scheduler.obstacle.Obstacle;
import java.util.List;
import java.util.stream.Stream;

/// The answer to "why?" or "why not there?", as the API tells it.
///
/// @param thing   the host or resource that was asked about
/// @param because sentences, each the reason of the one before
/// @param advice  what would change it, as sentences
/// @param hosts   how the hosts compare for the resource
public record WhyReport(
        String thing,
        String answer,
        List<String> because,
        List<String> advice,
        List<ComparedHost> hosts) {

    /// @param possible whether the resource could run there, and only prefers another host
    public record ComparedHost(
            NodeName name, boolean chosen, boolean possible, String score, List<String> reasons) {
        private static ComparedHost of(NodeRating rating, Element document) {
            return new ComparedHost(
                    rating.node(),
                    rating.chosen(),
                    rating.chosen() || Reasons.isPossible(rating),
                    rating.score().toString(),
                    sentences(rating.obstacles(), document));
        }
    }

    public static WhyReport of(ClusterView view, NodeName host) {
        return new WhyReport(
                host.value(), HostStateText.why(view, host), List.of(), List.of(), List.of());
    }

    /// The same with those of the troubles that concern it.
    public WhyReport with(List<DomainTrouble> troubles) {
        var sentences = DomainTrouble.about(thing, troubles).stream().map(DomainTrouble::sentence);
        return new WhyReport(
                thing, answer, because, Stream.concat(sentences, advice.stream()).toList(), hosts);
    }

    /// For a group or clone, about all that belongs to it.
    public static List<WhyReport> of(Snapshot cluster, String resource) {
        var explanation = cluster.schedule().explanation();
        List<NodeChoice> choices = explanation.choices(resource);
        return Reasons.why(cluster, resource, explanation, choices).stream()
                .map(why -> of(why, choices, cluster.document()))
                .toList();
    }

    private static List<String> sentences(List<Obstacle> obstacles, Element document) {
        return RequestedConstraints.inPlainWords(
                document, obstacles.stream().map(Obstacle::sentence).toList());
    }

    private static WhyReport of(Why why, List<NodeChoice> choices, Element document) {
        return new WhyReport(
                why.resource(),
                why.what(),
                why.because(),
                why.advice(),
                choices.stream()
                        .filter(choice -> choice.resource().equals(why.resource()))
                        .flatMap(choice -> choice.standings().stream())
                        .map(rating -> ComparedHost.of(rating, document))
                        .toList());
    }

    /// Empty if there is no such resource or host.
    public static List<WhyReport> whyNot(Snapshot cluster, String resource, NodeName host) {
        return cluster.schedule().explanation().whyNot(resource, host).stream()
                .map(whyNot -> of(whyNot, cluster.document()))
                .toList();
    }

    private static WhyReport of(WhyNot whyNot, Element document) {
        return new WhyReport(
                whyNot.resource(),
                whyNot.tell(),
                sentences(whyNot.obstacles(), document),
                RequestedConstraints.advice(document, whyNot.advice()),
                List.of());
    }
}
