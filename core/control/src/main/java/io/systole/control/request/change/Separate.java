package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Dependencies.Colocation;
import io.systole.control.cluster.edit.DependencyGraph;
import io.systole.control.cluster.edit.DependencyGraph.Effect;
import io.systole.control.cluster.edit.DependencyGraph.Link;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Score;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// The request of `systole separate`, which keeps resources on different hosts, or removes that rule. Each pair gets a colocation
/// with a negative score: after `separate db web`, web gives way to db. The request also recognizes such colocations that other
/// tools have written.
///
/// @param resources in the order of the command line; a later one gives way to an earlier one
public record Separate(List<String> resources, Variant variant) implements DependencyRequest {
    /// The score for [Variant#IF_POSSIBLE]. It outweighs usual stickiness and preferences, but no pin.
    private static final Score PREFERENCE = new Score(-10_000);

    /// The maximum number of resources. The number of constraints grows with its square.
    private static final int MAX_RESOURCES = 32;

    public enum Variant {
        IF_POSSIBLE,
        ALWAYS,
        /// The request removes the separation.
        NONE;

        public static Variant of(boolean isAlways, boolean isRemoved) {
            return isRemoved ? NONE : isAlways ? ALWAYS : IF_POSSIBLE;
        }
    }

    private record Pair(String earlier, String later) {
        boolean isOf(Colocation it) {
            return (it.resource().equals(later) && it.with().equals(earlier))
                    || (it.resource().equals(earlier) && it.with().equals(later));
        }
    }

    public Separate {
        resources = resources.stream().distinct().toList();
    }

    /// Returns an error message if too few or too many resources are named.
    public Optional<String> validationError() {
        return resources.size() < 2 || resources.size() > MAX_RESOURCES
                ? Optional.of("Name between 2 and %d different VMs.".formatted(MAX_RESOURCES))
                : Optional.empty();
    }

    private List<Pair> pairs() {
        var pairs = new ArrayList<Pair>();
        for (int i = 1; i < resources.size(); i++)
            for (String earlier : resources.subList(0, i))
                pairs.add(new Pair(earlier, resources.get(i)));
        return pairs;
    }

    /// Removes the separations of another variant, unless other resources share them. Then adds a colocation for each pair
    /// that is not yet separated as requested.
    @Override
    public Element in(Element document, Instant now) {
        var graph = DependencyRequest.graph(document);
        if (obstacle(graph).isPresent()) return document;
        Set<String> shared = sharedConstraintIds(graph);
        Set<String> replaced =
                existingSeparations(graph).stream()
                        .filter(it -> variant(it) != variant && !shared.contains(it.id()))
                        .map(Colocation::id)
                        .collect(Collectors.toSet());
        var kept =
                existingSeparations(graph).stream()
                        .filter(it -> !replaced.contains(it.id()))
                        .toList();
        String score = (variant == Variant.ALWAYS ? Score.MINUS_INFINITY : PREFERENCE).toString();
        Element without =
                CibValues.changingConstraints(
                        document, list -> TreeEdit.without(list, it -> replaced.contains(it.id())));
        UnaryOperator<String> ids = CibValues.unusedIds(without);
        return CibValues.changingConstraints(
                without,
                list -> {
                    for (Pair pair : pairs())
                        if (variant(pair, kept) != variant) {
                            String id =
                                    ids.apply(
                                            "separate-%s-%s"
                                                    .formatted(pair.earlier(), pair.later()));
                            list =
                                    list.adding(
                                            Element.of(
                                                    "rsc_colocation",
                                                    "id",
                                                    id,
                                                    "rsc",
                                                    pair.later(),
                                                    "with-rsc",
                                                    pair.earlier(),
                                                    "score",
                                                    score));
                        }
                    return list;
                });
    }

    private boolean isBetweenOwnResources(Colocation it) {
        return resources.contains(it.resource()) && resources.contains(it.with());
    }

    /// Returns the existing separations between the resources. A separation by rack or site counts only for a removal, so that it
    /// is never replaced by a separation by host.
    private List<Colocation> existingSeparations(DependencyGraph graph) {
        return graph.dependencies().separations().stream()
                .filter(it ->
                        isBetweenOwnResources(it)
                                && (variant == Variant.NONE || graph.isOfHosts(it)))
                .toList();
    }

    /// Returns the ids of the constraints that must stay because they do more than separate these resources. One constraint
    /// with resource sets yields several colocations, which may concern other resources or keep resources together.
    private Set<String> sharedConstraintIds(DependencyGraph graph) {
        return graph.dependencies().colocations().stream()
                .filter(it -> !isBetweenOwnResources(it) || !it.points().isNegative())
                .map(Colocation::id)
                .collect(Collectors.toSet());
    }

    private static Variant variant(Colocation it) {
        return it.points().isMinusInfinity() ? Variant.ALWAYS : Variant.IF_POSSIBLE;
    }

    /// Returns how the colocations separate a pair. The strictest of them decides.
    private static Variant variant(Pair pair, List<Colocation> colocations) {
        var variants = colocations.stream().filter(pair::isOf).map(Separate::variant).toList();
        return Variant.of(
                /* isAlways= */ variants.contains(Variant.ALWAYS),
                /* isRemoved= */ variants.isEmpty());
    }

    @Override
    public Optional<String> objection(Element document) {
        List<Colocation> present = existingSeparations(DependencyRequest.graph(document));
        if (pairs().stream().anyMatch(pair -> variant(pair, present) != variant))
            return Optional.empty();
        return Optional.of(
                variant == Variant.NONE ? "There is no such rule." : "This rule exists already.");
    }

    /// Returns an obstacle if a constraint that has to go also applies to other resources, or if other constraints force a
    /// pair onto one host.
    @Override
    public Optional<String> obstacle(DependencyGraph graph) {
        Set<String> shared = sharedConstraintIds(graph);
        // A constraint that other pairs share can't be weakened or removed. For ALWAYS it can stay,
        // because a stricter one is added beside it.
        for (Colocation it : existingSeparations(graph))
            if (variant != Variant.ALWAYS && variant(it) != variant && shared.contains(it.id()))
                return Optional.of(DependencyRequest.shared(it.id()));
        if (variant == Variant.NONE) return Optional.empty();
        for (Pair pair : pairs()) {
            Optional<List<Link>> tie = graph.path(pair.earlier(), pair.later(), Effect.SHARES_HOST);
            if (tie.isPresent())
                return Optional.of(
                        "%s and %s must run on the same host, because of %s."
                                .formatted(
                                        pair.earlier(),
                                        pair.later(),
                                        NameList.and(
                                                tie.get().stream()
                                                        .map(Link::cause)
                                                        .distinct()
                                                        .toList())));
        }
        return Optional.empty();
    }

    /// Also refuses `ALWAYS` if two resources would still share a host. Such a rule would stop one of them as soon as the
    /// scheduler no longer holds it in place.
    @Override
    public Optional<RequestRefusal> refusal(ChangePlan plan) {
        Optional<RequestRefusal> obstacle = DependencyRequest.super.refusal(plan);
        if (obstacle.isPresent() || variant != Variant.ALWAYS) return obstacle;
        return together(plan.atRest())
                .map(
                        "The rule can't be met without an outage: %s. Leave out --always, or make another host available."
                                ::formatted)
                .flatMap(RequestRefusal::of);
    }

    @Override
    public List<String> notes(ChangePlan plan) {
        if (refusal(plan).isPresent()) return List.of();
        var notes = new ArrayList<>(List.of(rule()));
        if (variant == Variant.NONE) return List.copyOf(notes);
        notes.add(
                "With fewer than %d hosts available, %s."
                        .formatted(
                                resources.size(),
                                variant == Variant.ALWAYS
                                        ? "not all of them can run, and a drain needs an outage"
                                        : "they share a host"));
        if (variant == Variant.IF_POSSIBLE)
            together(plan.atRest()).map("For now %s."::formatted).ifPresent(notes::add);
        return List.copyOf(notes);
    }

    private String rule() {
        return NameList.and(resources)
                + switch (variant) {
                    case IF_POSSIBLE -> " are kept on different hosts if possible.";
                    case ALWAYS -> " must run on different hosts.";
                    case NONE -> " may run on the same host.";
                };
    }

    /// Returns a clause that names resources which share a host although they should not.
    private Optional<String> together(Snapshot cluster) {
        var resourcesByHost = new LinkedHashMap<NodeName, List<String>>();
        for (String resource : resources)
            for (NodeName host : ActiveOnHost.hosts(cluster.document(), resource))
                resourcesByHost.computeIfAbsent(host, _ -> new ArrayList<>()).add(resource);
        return resourcesByHost.entrySet().stream()
                .filter(it -> variant != Variant.NONE && it.getValue().size() > 1)
                .findFirst()
                .map(it ->
                        "%s stay together on %s"
                                .formatted(NameList.and(it.getValue()), it.getKey()));
    }

    @Override
    public Progress progress(ClusterView view) {
        if (!resources.stream().allMatch(view::isSettled)) return new Progress.UnderWay("");
        Optional<String> together = together(view.snapshot());
        String text =
                rule()
                        + together.map(" For now %s. `systole why VM` shows the reason."::formatted)
                                .orElse("");
        return together.isPresent() && variant == Variant.ALWAYS
                ? new Progress.Blocked(text)
                : new Progress.Done(text);
    }

    @Override
    public String command() {
        return "systole separate "
                + String.join(" ", resources)
                + switch (variant) {
                    case IF_POSSIBLE -> "";
                    case ALWAYS -> " --always";
                    case NONE -> " --remove";
                };
    }
}
