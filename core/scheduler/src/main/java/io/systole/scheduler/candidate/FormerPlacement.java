package io.systole.scheduler.candidate;

import io.systole.model.Role;
import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.need.Need;
import io.systole.scheduler.placement.DirectedMove;
import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.replanning.AvailableNodes;
import io.systole.scheduler.replanning.PlanReview;
import io.systole.scheduler.situation.FormerHosts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/// Proposes the placement from before `systole shutdown`, in which all had room: each resource on its former host, with the clone
/// instances that it must run with.
public final class FormerPlacement {
    private FormerPlacement() {}

    public static Holds holds(PlanReview review) {
        var hosts = new LinkedHashMap<Primitive, Node>();
        FormerHosts.in(review.situation())
                .forEach((resource, host) -> {
                    if (review.situation().of(resource).isActive()
                            || !mayGo(resource, host, review)) return;
                    hosts.put(resource, host);
                    for (Need need : review.needs().of(resource))
                        if (need.kind() == Need.Kind.COLOCATION
                                && need.resource() instanceof Clone clone)
                            addInstance(clone, host, hosts, review);
                });
        var moves = new ArrayList<DirectedMove>();
        hosts.forEach(
                (it, host) -> moves.add(new DirectedMove(it, host, new DirectedMove.Returns())));
        return review.holds().with(moves);
    }

    private static void addInstance(
            Clone clone, Node host, Map<Primitive, Node> hosts, PlanReview review) {
        if (clone.primitives().stream().anyMatch(it -> hosts.get(it) == host)) return;
        var situation = review.situation();
        Stream.concat(
                        clone.children().stream().filter(it -> situation.isActiveOn(it, host)),
                        clone.children().stream().filter(it -> !situation.of(it).isActive()))
                .map(Resource::primitives)
                .filter(parts ->
                        parts.stream()
                                .allMatch(it -> !hosts.containsKey(it) && mayGo(it, host, review)))
                .findFirst()
                .ifPresent(parts -> parts.forEach(it -> hosts.put(it, host)));
    }

    private static boolean mayGo(Primitive resource, Node host, PlanReview review) {
        return review.assignment().isManaged(resource)
                && !resource.isRemoved()
                && resource.targetRole() != Role.STOPPED
                && new AvailableNodes(review).isSuitable(resource, host)
                && !review.assignment().initialScores(resource).of(host).isNegative();
    }
}
