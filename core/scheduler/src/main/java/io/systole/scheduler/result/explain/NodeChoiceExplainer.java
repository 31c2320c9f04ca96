package io.systole.scheduler.result.explain;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.result.explain.WhyNot.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Explains why a resource was placed on its node ([NodeChoice]), or not on another ([WhyNot]).
record NodeChoiceExplainer(DecidedPlan decided) {

    /// Rates each cluster node for the resource, and each remote or guest node for which it has a score. Colocated
    /// resources are named as obstacles, but their own causes are not followed.
    NodeChoice choice(Primitive primitive) {
        var place = decided.place(primitive);
        var scores = decided.assignment.scores(primitive);
        var standings = new ArrayList<NodeRating>();
        for (Node node : decided.inventory.nodes()) {
            if (!node.isClusterNode() && !scores.has(node)) continue;
            boolean chosen = place.filter(node::equals).isPresent();
            List<Cause> obstacles =
                    chosen
                            ? List.of()
                            : obstacles(
                                    primitive, node, new CauseSearch(decided, /* maxDepth= */ 1));
            var parts = ScorePart.of(scores, node);
            standings.add(new NodeRating(node.name(), chosen, scores.of(node), parts, obstacles));
        }
        standings.sort(
                Comparator.comparing(NodeRating::chosen)
                        .thenComparing(NodeRating::score)
                        .reversed());
        return new NodeChoice(primitive.id(), place.map(Node::name), standings);
    }

    /// Returns what keeps the resource off the node. If placement has chosen this node, the obstacle is whatever keeps the
    /// resource from going there or staying there.
    private List<Cause> obstacles(Primitive primitive, Node node, CauseSearch search) {
        if (!decided.isPlaced(primitive, node)) return search.against(primitive, node);
        var why = new CauseSearch(decided).of(primitive);
        return List.of(
                new Reason.Prevented(primitive.plainName(), node.name(), Cause.sentences(why))
                        .causedBy(why));
    }

    /// Answers `why-not` for the resource with exactly this id. If there is none, answers for the instances with this base id.
    Optional<WhyNot> whyNot(String name, Node node) {
        var withBaseId = decided.inventory.all().stream().filter(it -> it.baseId().equals(name));
        var exact = decided.inventory.resource(name).map(NamedInstances::of);
        return exact.or(() -> withBaseId.findFirst().map(it -> NamedInstances.of(it, name)))
                .filter(named -> !named.all().isEmpty())
                .map(named -> named.isMany() ? ofInstances(named, node) : ofMembers(named, node));
    }

    /// Answers `why-not` for a primitive or a group. For a group, it explains the first member that will not run on the
    /// node.
    private WhyNot ofMembers(NamedInstances named, Node node) {
        return named.all().stream()
                .map(member -> answer(member.id(), member, node))
                .filter(answer -> !answer.verdict().isThere())
                .findFirst()
                .orElseGet(() -> answer(named.name(), named.all().getFirst(), node));
    }

    /// Answers `why-not` for one primitive. Causes are given only if it does not end up on the node.
    private WhyNot answer(String name, Primitive primitive, Node node) {
        Outcome outcome = decided.outcome(primitive);
        boolean endsThere = outcome.after().contains(node.name());
        Verdict verdict = endsThere ? Verdict.COMES : Verdict.STAYS_AWAY;
        if (outcome.before().contains(node.name()))
            verdict = endsThere ? Verdict.STAYS : Verdict.LEAVES;
        var found = new ArrayList<Cause>();
        if (!endsThere) {
            found.addAll(obstacles(primitive, node, new CauseSearch(decided)));
            // Also mention settings that have no effect, such as a location for an unknown node.
            found.addAll(new ApparentObstacles(decided).of(primitive));
        }
        return new WhyNot(
                name,
                node.name(),
                verdict,
                outcome.change().map(_ -> ChangeText.render(outcome)),
                found);
    }

    /// Answers `why-not` for a clone or bundle: by the instance that is assigned to the node, or else for all instances.
    private WhyNot ofInstances(NamedInstances instances, Node node) {
        for (Primitive instance : instances.all())
            if (decided.isPlaced(instance, node)) return answer(instances.name(), instance, node);
        boolean isThereNow =
                instances.all().stream()
                        .anyMatch(instance -> decided.situation.isActiveOn(instance, node));
        var places =
                instances.all().stream()
                        .flatMap(instance -> decided.place(instance).stream())
                        .distinct()
                        .toList();
        String assignedNodes =
                places.isEmpty()
                        ? "No instance of %s is assigned to a node.".formatted(instances.name())
                        : "The instances of %s are assigned to %s."
                                .formatted(instances.name(), ReasonText.list(places));
        return new WhyNot(
                instances.name(),
                node.name(),
                isThereNow ? Verdict.LEAVES : Verdict.STAYS_AWAY,
                Optional.of(assignedNodes),
                new NodeObstacles(new CauseSearch(decided), decided).of(instances, node));
    }
}
