package io.systole.control.text.output;

import io.systole.control.assessment.why.Answers;
import io.systole.control.assessment.why.PlacementExplainer;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.OperatorReasonText;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.text.format.HostStateText;
import io.systole.model.NodeName;
import io.systole.scheduler.result.explain.NodeRating;
import io.systole.scheduler.result.explain.Why;
import io.systole.simulator.remedy.AdvisedAnswer;
import java.util.List;
import java.util.stream.Stream;

/// The answer to `why` or `why-not`, in the form that the API returns.
///
/// @param thing   the host or resource that was asked about
/// @param because sentences, each the reason of the one before
/// @param advice  what would change the answer, as sentences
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
        private static ComparedHost of(NodeRating rating, OperatorReasonText reasonText) {
            return new ComparedHost(
                    rating.node(),
                    rating.chosen(),
                    rating.isPossible(),
                    rating.score().toString(),
                    reasonText.sentences(rating.obstacles()));
        }
    }

    public static WhyReport of(ClusterView view, NodeName host) {
        return new WhyReport(
                host.value(),
                HostStateText.why(view, host),
                /* because= */ List.of(),
                /* advice= */ List.of(),
                /* hosts= */ List.of());
    }

    /// Returns the report with advice on the leftover domains that concern its subject.
    public WhyReport with(List<LeftoverDomain> leftovers) {
        var sentences =
                LeftoverDomain.about(thing, leftovers).stream().map(LeftoverDomain::sentence);
        return new WhyReport(
                thing, answer, because, Stream.concat(sentences, advice.stream()).toList(), hosts);
    }

    /// Returns the reports for a resource; for a group or clone, those of all its members.
    public static List<WhyReport> of(Snapshot cluster, String resource) {
        Answers answers = PlacementExplainer.why(cluster, resource);
        return answers.whys().stream().map(it -> of(it, answers)).toList();
    }

    private static WhyReport of(AdvisedAnswer<Why> advised, Answers answers) {
        Why why = advised.answer();
        var reasonText = answers.words();
        var hosts =
                answers.choice(why.resource()).stream()
                        .flatMap(choice -> choice.standings().stream())
                        .map(rating -> ComparedHost.of(rating, reasonText))
                        .toList();
        return new WhyReport(
                why.resource(),
                reasonText.what(why),
                reasonText.sentences(why.causes()),
                advised.sentences(),
                hosts);
    }

    /// Explains why the resource is not on the host. Empty if there is no such resource or host.
    public static List<WhyReport> whyNot(Snapshot cluster, String resource, NodeName host) {
        Answers answers = PlacementExplainer.whyNot(cluster, resource, host);
        return answers.whyNots().stream()
                .map(it ->
                        new WhyReport(
                                it.answer().resource(),
                                it.answer().describe(),
                                answers.words().sentences(it.answer().obstacles()),
                                it.sentences(),
                                /* hosts= */ List.of()))
                .toList();
    }
}
