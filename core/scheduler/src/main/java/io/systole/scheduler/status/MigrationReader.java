package io.systole.scheduler.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.ExecutionStatus;
import io.systole.model.Role;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.migrationhistory.ArrivalMatching;
import io.systole.scheduler.migrationhistory.MigrationTraces;
import io.systole.scheduler.migrationhistory.StatusIndex;
import io.systole.scheduler.situation.Activity.PartialMigration;
import java.util.Optional;

/// Determines from both ends of a live migration where the resource is now.
///
/// Ignores entries that don't name both nodes, or that name another node than the one that recorded them.
final class MigrationReader {
    private final SituationBuilder builder;
    private final Primitive resource;
    private final ActivityBuilder activity;
    private final NodeConditionBuilder node;
    private final MigrationTraces traces;
    private final ActivityRecorder recorder;

    private record Route(String source, String target) {
        static Optional<Route> of(HistoryEntry entry) {
            return entry.attribute("migrate_source")
                    .flatMap(source ->
                            entry.attribute("migrate_target")
                                    .map(target -> new Route(source, target)));
        }
    }

    MigrationReader(
            SituationBuilder builder,
            StatusIndex status,
            Primitive resource,
            NodeConditionBuilder node) {
        this.builder = builder;
        this.resource = resource;
        this.activity = builder.of(resource);
        this.node = node;
        this.traces =
                new MigrationTraces(
                        status, name(), ArrivalMatching.under(builder.inventoryBuilder.policy()));
        this.recorder = new ActivityRecorder(builder);
    }

    /// Pacemaker searches for an instance by its own name, so it finds nothing for anonymous instances.
    private String name() {
        return switch (builder.inventoryBuilder.policy()) {
            case PACEMAKER -> resource.id();
            case CONTINUITY -> activity.name();
        };
    }

    private Optional<Route> routeFromHere(HistoryEntry departure) {
        return Route.of(departure).filter(it -> node.node.name().isSame(it.source));
    }

    private Optional<NodeConditionBuilder> online(String name) {
        return builder.inventoryBuilder.node(name).map(builder::of).filter(it -> it.online);
    }

    void readSuccessfulDeparture(HistoryEntry departure) {
        var route = routeFromHere(departure);
        if (route.isEmpty()) return;
        String source = route.get().source;
        String target = route.get().target;

        boolean sourceActed = traces.actedSince(source, departure);
        var arrival = traces.arrival(departure, target, source);
        if (arrival.isPresent() && sourceActed) return;
        boolean targetIsNewer = traces.hasNewerState(target, Optional.of(departure), arrival);
        if (sourceActed && targetIsNewer) return;
        if (arrival.filter(MigrationTraces::succeeded).isPresent()) {
            activity.role = Role.STOPPED;
            activity.danglingSources.addFirst(node.node);
            return;
        }
        activity.role = Role.STARTED;
        var activeTarget = targetIsNewer ? Optional.<NodeConditionBuilder>empty() : online(target);
        if (arrival.filter(it -> it.status() != ExecutionStatus.PENDING.code()).isPresent()) {
            activeTarget.ifPresentOrElse(
                    it -> recorder.add(resource, it, true), this::giveUpMigrating);
        } else if (online(target).isEmpty() || !traces.isUnknownOn(target)) {
            if (activeTarget.isPresent()) {
                recorder.add(resource, activeTarget.get(), false);
                if (node.online) {
                    Node to = activeTarget.get().node;
                    activity.partialMigration = Optional.of(new PartialMigration(node.node, to));
                }
            } else if (!sourceActed) {
                giveUpMigrating();
            }
        }
    }

    private void giveUpMigrating() {
        activity.failToStop();
        activity.migratable = false;
    }

    void readFailedDeparture(HistoryEntry departure) {
        var route = routeFromHere(departure);
        if (route.isEmpty()) return;
        String source = route.get().source;
        String target = route.get().target;

        activity.role = Role.STARTED;
        var arrival = traces.arrival(departure, target, source).filter(MigrationTraces::succeeded);
        boolean mayBeOnTarget =
                !traces.isUnknownOn(target)
                        && !traces.hasNewerState(target, Optional.of(departure), arrival);
        if (mayBeOnTarget) {
            online(target).ifPresent(it -> recorder.add(resource, it, false));
        } else if (!traces.actedSince(source, departure)) {
            activity.danglingSources.addFirst(node.node);
        }
    }

    void readFailedArrival(HistoryEntry arrival) {
        var route = Route.of(arrival).filter(it -> node.node.name().isSame(it.target));
        if (route.isEmpty()) return;
        String source = route.get().source;

        activity.role = Role.STARTED;
        var departure =
                traces.departure(source, route.get().target).filter(MigrationTraces::succeeded);
        boolean mayBeOnSource =
                !traces.isUnknownOn(source)
                        && !traces.hasNewerState(source, departure, Optional.of(arrival));
        if (mayBeOnSource) online(source).ifPresent(it -> recorder.add(resource, it, true));
    }
}
