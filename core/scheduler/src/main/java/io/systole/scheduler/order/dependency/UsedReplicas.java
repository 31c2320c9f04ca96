package io.systole.scheduler.order.dependency;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.constraint.Ordering.Event;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the replica of a bundle that a running dependant relies on, for [DependencyOrders]. That is the replica on the
/// dependant's node or, if the dependant migrates, the replica that already runs on the target. If the dependant's node has no
/// replica, any replica will do.
///
/// While that replica keeps running, the dependant is not restarted when another replica fails or returns. Pacemaker restarts the
/// dependant, because Pacemaker treats the bundle as one resource.
///
/// An [Event] is one side of an ordering: a resource with a task, such as the start of the bundle.
record UsedReplicas(Situation situation, Assignment assignment) {
    /// Returns the events of the replica that the dependant relies on. That replica must stay up, and be on the dependant's
    /// future node if its present node has one. Returns none otherwise; the dependant then depends on the whole bundle.
    List<Event> reliedOn(Event bundle, Event dependant) {
        if (!(bundle.resource() instanceof Bundle supplier)) return List.of();
        if (!(dependant.resource() instanceof Primitive user) || !keepsRunning(user))
            return List.of();
        Node home = situation.of(user).active().getFirst();
        Node target = assignment.node(user).orElseThrow();
        boolean hasLocalReplica = supplier.replicas().stream().anyMatch(it -> isOn(it, home));
        return supplier.replicas().stream()
                .filter(it -> !hasLocalReplica || isOn(it, target))
                .filter(it -> staysUp(it, bundle.task()))
                .findFirst()
                .map(it -> eventsOf(it, bundle))
                .orElse(List.of());
    }

    /// Translates a task of the whole bundle into the events of one replica's parts.
    private static List<Event> eventsOf(Bundle.Replica replica, Event bundle) {
        TaskName task = bundle.task();
        var operations = new ArrayList<Event>();
        for (Primitive part : parts(replica))
            operations.add(new Event(part, bundle.comesUp() ? Task.START : Task.STOP));
        if (needsPromotion(task))
            replica.instance().ifPresent(inside -> operations.add(new Event(inside, task)));
        return operations;
    }

    /// Returns the parts of the replicas on the node that a migrating dependant leaves. These parts stop after the dependant has
    /// left.
    List<Primitive> leftBy(Event bundle, Event dependant) {
        if (!(bundle.resource() instanceof Bundle supplier)) return List.of();
        if (!(dependant.resource() instanceof Primitive user) || stays(user)) return List.of();
        Node home = situation.of(user).active().getFirst();
        return supplier.replicas().stream()
                .filter(it -> isOn(it, home))
                .flatMap(it -> parts(it).stream())
                .toList();
    }

    /// Whether the dependant is not interrupted by its own placement: it stays on its node, or can migrate live.
    private boolean keepsRunning(Primitive user) {
        var activity = situation.of(user);
        return stays(user)
                || (user.isMigratable()
                        && activity.migratable()
                        && !activity.failed()
                        && activity.active().size() == 1
                        && assignment.node(user).isPresent()
                        && assignment.nextRole(user) != Role.STOPPED);
    }

    private boolean isOn(Bundle.Replica replica, Node node) {
        return situation.isActiveOn(replica.container(), node);
    }

    /// Whether all parts of the replica stay up on their node, and its instance stays promoted if the task requires that.
    private boolean staysUp(Bundle.Replica replica, TaskName task) {
        return parts(replica).stream().allMatch(this::stays)
                && (!needsPromotion(task)
                        || replica.instance().filter(this::staysPromoted).isPresent());
    }

    private static boolean needsPromotion(TaskName task) {
        return task.equals(Task.PROMOTE) || task.equals(Task.DEMOTE);
    }

    private static List<Primitive> parts(Bundle.Replica replica) {
        return Stream.of(
                        Optional.of(replica.container()),
                        replica.address(),
                        replica.connection(),
                        replica.instance())
                .flatMap(Optional::stream)
                .toList();
    }

    /// Whether the primitive is healthy, runs on one node, and keeps running there.
    private boolean stays(Primitive primitive) {
        var activity = situation.of(primitive);
        var node = assignment.node(primitive);
        return !activity.failed()
                && node.isPresent()
                && activity.active().equals(List.of(node.get()))
                && assignment.nextRole(primitive) != Role.STOPPED;
    }

    private boolean staysPromoted(Primitive primitive) {
        return assignment.currentRole(primitive) == Role.PROMOTED
                && assignment.nextRole(primitive) == Role.PROMOTED;
    }
}
