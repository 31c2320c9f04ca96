package io.systole.scheduler.facts.status;

import io.systole.model.Behavior;
import io.systole.model.Role;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import java.util.List;

/// Keeps a guest node alive when its connection is closed although nothing has failed. Only the policy `continuity` does so.
///
/// The connection to a guest node is closed before its VM migrates, and opened again on the target. If the transition
/// is interrupted in between, Pacemaker considers the guest node lost and restarts the VM. Under `continuity` the guest
/// node is alive if its VM is: the resources inside keep running, and the connection is opened where the VM runs. While
/// nodes are still being probed for the VM, nothing is done to the connection and to the resources inside.
record DisconnectedGuests(SituationBuilder builder, MigrationStates migrations) {
    /// Whether the guest node lacks only its connection: that has not failed, and the VM runs or is still being probed for.
    /// Call this after the histories of all cluster nodes have been read.
    boolean isAlive(Node guest) {
        if (!builder.follows(Behavior.KEEP_GUEST_NODES)
                || guest.kind() != Node.Kind.GUEST
                || guest.launcher().isEmpty()) return false;
        Primitive vm = guest.launcher().get();
        return !builder.of(guest.connection().orElseThrow()).failed
                && (migrations.isBeingSearched(vm) || runs(builder.of(vm)));
    }

    private boolean runs(ActivityBuilder vm) {
        return !vm.failed
                && vm.role.above(Role.STOPPED)
                && vm.active.stream().anyMatch(node -> builder.of(node).isClean());
    }

    /// Makes the scheduler leave alone each guest node whose VM is in doubt. Call this after all histories have been read.
    void settle() {
        if (!builder.follows(Behavior.KEEP_GUEST_NODES)) return;
        for (Node guest : builder.inventoryBuilder.nodes()) {
            if (guest.kind() != Node.Kind.GUEST) continue;
            guest.launcher()
                    .map(vm -> builder.of(vm).migrations.state())
                    .filter(MigrationState::isInDoubt)
                    .flatMap(MigrationState::node)
                    .ifPresent(host -> leaveAlone(guest, host));
        }
    }

    /// Keeps the guest node's connection and resources where they are. The connection counts as open on `host`, where the
    /// VM is assumed to run. The guest node counts as joining (`pending`): it exists, but nothing may start on it yet.
    private void leaveAlone(Node guest, Node host) {
        Primitive connection = guest.connection().orElseThrow();
        var activity = builder.of(connection);
        if (activity.failed) return;
        if (activity.active.isEmpty()) {
            activity.role = Role.STARTED;
            builder.recorder.add(connection, builder.of(host), /* failed= */ false);
        }
        keepOn(activity, activity.active.getFirst());
        builder.of(guest).pending = true;
        for (Primitive inside : List.copyOf(builder.of(guest).running))
            keepOn(builder.of(inside), guest);
    }

    /// Keeps the resource on the node, by giving it the migration state of a resource that is in doubt. If a migration of
    /// its own already binds it to a node, that state stays.
    private static void keepOn(ActivityBuilder activity, Node node) {
        if (!activity.migrations.decidesNode())
            activity.migrations = MigrationStates.waitingOn(node, activity.migrations);
    }
}
