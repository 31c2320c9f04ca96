package io.systole.scheduler.facts.status;

import io.systole.cib.status.HistoryOrder;
import io.systole.cib.status.HostFact.DomainState;
import io.systole.model.Behavior;
import io.systole.scheduler.facts.alarm.SuspectedCrash;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import java.util.ArrayList;
import java.util.List;

/// Finds the [SuspectedCrash]es: the VMs that the histories show healthy and at rest on a host which reports them as absent.
record AbsentGuests(SituationBuilder builder) {

    /// Call this when all histories and migrations have been read.
    List<SuspectedCrash> find() {
        var inventory = builder.inventoryBuilder;
        var crashes = new ArrayList<SuspectedCrash>();
        if (!inventory.policy().has(Behavior.CHECK_ABSENT_GUESTS)) return crashes;
        for (Resource resource : inventory.topLevel())
            for (Primitive vm : resource.primitives())
                for (Node node : builder.of(vm).active) {
                    boolean isAbsent =
                            builder.domains.current(vm, node).orElse(null) == DomainState.ABSENT;
                    if (!isAbsent || !isAtRest(vm, node)) continue;
                    var entries = HistoryOrder.sorted(builder.entries(node, vm.id()));
                    SuspectedCrash.of(inventory, vm, node, entries).ifPresent(crashes::add);
                }
        return crashes;
    }

    /// Whether the VM counts as healthy on this node only, the cluster manages it, and nothing is being done with it.
    private boolean isAtRest(Primitive vm, Node node) {
        var activity = builder.of(vm);
        MigrationState migration = activity.migrations.state();
        return builder.of(node).isClean()
                && !builder.of(node).maintenance
                && activity.active.equals(List.of(node))
                && activity.managed
                && !activity.maintenance
                && !activity.failed
                && !builder.storage.isAwaited(vm)
                && activity.pending.isEmpty()
                && activity.changeDoubt.isEmpty()
                && (migration instanceof MigrationState.None
                        || migration instanceof MigrationState.GivenUp)
                && builder.unconfirmedFailures.stream()
                        .noneMatch(it -> it.resource() == vm && it.needsSteps());
    }
}
