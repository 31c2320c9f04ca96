package io.systole.scheduler.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.OperationHistories;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.migrationhistory.HiddenOperation;
import io.systole.scheduler.migrationhistory.MigrationOptions;
import io.systole.scheduler.migrationhistory.MigrationState;
import java.util.List;
import java.util.Optional;

/// Derives the [MigrationState] of a resource, after all histories have been read. The first row that applies decides:
///
/// | finding | state |
/// |---|---|
/// | the policy does not know where it runs, or whether it is migrating | that doubt |
/// | `migrate_to` has succeeded, and `migrate_from` has no result | `AwaitingArrival` |
/// | it is not active on exactly one node | `None` |
/// | `migrate_to` is pending | `Copying` |
/// | a stop is due on another node | `Arrived` |
/// | `migration-attempts` have failed | `GivenUp` |
/// | `migrate_from` is pending | `ArrivingUnprobed` |
record MigrationStates(SituationBuilder builder, OperationHistories status) {

    MigrationState of(Primitive resource, Optional<MigrationState> doubt) {
        var activity = builder.of(resource);
        if (doubt.orElse(null) instanceof MigrationState.Uncertain it)
            return new MigrationState.Uncertain(
                    it.likely(), it.toProbe(), arriving(activity.name()));
        if (doubt.isPresent()) return doubt.get();
        if (activity.halfDone.isPresent()) return activity.halfDone.get();
        if (activity.active.size() != 1) return new MigrationState.None();
        Node host = activity.active.getFirst();
        var copying = copying(activity.name(), host);
        if (copying.isPresent()) return copying.get();
        if (!activity.danglingSources.isEmpty())
            return new MigrationState.Arrived(
                    host,
                    activity.danglingSources,
                    involves(activity.name(), activity.danglingSources));
        int failures = activity.recentMigrationFailures();
        return failures > 0 && failures >= MigrationOptions.of(resource).attempts()
                ? new MigrationState.GivenUp(host)
                : arriving(activity.name())
                        .map(MigrationState.class::cast)
                        .orElse(new MigrationState.None());
    }

    /// Present if a [HiddenOperation] on its host may be a `migrate_to`.
    Optional<MigrationState> possiblyCopying(Primitive resource) {
        var activity = builder.of(resource);
        boolean canHaveBegun =
                resource.isMigratable() && resource.isUnique() && !resource.isConnection();
        if (!canHaveBegun
                || resource.isRemoved()
                || !activity.managed
                || activity.halfDone.isPresent()) return Optional.empty();
        for (Node host : activity.active)
            if (builder.of(host).isClean()
                    && HiddenOperation.isPossible(
                            status.entries(host.name().value(), activity.name()))
                    && isWorthAProbe(resource))
                return Optional.of(
                        new MigrationState.PossiblyCopying(host, cleanNodesExcept(host)));
        return Optional.empty();
    }

    /// A VM without a monitor looks like that after every rewrite of its history. It is doubted only if it would be stopped somewhere.
    private boolean isWorthAProbe(Primitive resource) {
        var activity = builder.of(resource);
        return activity.failed
                || activity.active.size() > 1
                || !activity.danglingSources.isEmpty()
                || resource.operations().stream()
                        .anyMatch(it -> it.interval().isRecurring() && it.isEnabled());
    }

    private List<Node> cleanNodesExcept(Node host) {
        return builder.inventoryBuilder.nodes().stream()
                .filter(it -> it != host && builder.of(it).isClean())
                .toList();
    }

    private Optional<MigrationState.ArrivingUnprobed> arriving(String name) {
        for (var attempt : status.migrations(name))
            if (attempt.isDeparture()
                    && status.arrivalOf(attempt).filter(HistoryEntry::isPending).isPresent())
                return attempt.route()
                        .map(it ->
                                new MigrationState.ArrivingUnprobed(it, attempt.entry().began()));
        return Optional.empty();
    }

    private Optional<MigrationState> copying(String name, Node source) {
        for (var attempt : status.migrations(name)) {
            boolean isUnderWay =
                    attempt.isDeparture()
                            && attempt.namesBothNodes()
                            && attempt.entry().isPending()
                            && attempt.leaves(source.name().value());
            if (isUnderWay)
                return builder.inventoryBuilder
                        .node(attempt.target())
                        .map(target ->
                                new MigrationState.Copying(
                                        source, target, attempt.entry().began()));
        }
        return Optional.empty();
    }

    private boolean involves(String name, List<Node> nodes) {
        return status.migrations(name).stream()
                .anyMatch(it ->
                        nodes.stream()
                                .map(node -> node.name().value())
                                .anyMatch(node -> it.leaves(node) || it.goesTo(node)));
    }
}
