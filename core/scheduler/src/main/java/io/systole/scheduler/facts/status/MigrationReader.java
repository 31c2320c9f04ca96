package io.systole.scheduler.facts.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.cib.status.MigrationRoute;
import io.systole.cib.status.OperationHistories;
import io.systole.model.Behavior;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.MigrationAttempt;
import java.util.Optional;

/// Determines by Pacemaker's rules where a resource is active, from the `migrate_to` and `migrate_from` entries on both ends of a
/// live migration. [HistoryReplay] calls it for the entries that [ProbedMigrations] does not evaluate.
///
/// Ignores entries that don't name both nodes, or that were recorded on the wrong node, such as a `migrate_to` on a node other
/// than its source.
final class MigrationReader {
    private final SituationBuilder builder;
    private final Primitive resource;
    private final ActivityBuilder activity;

    /// The node whose history is being read.
    private final NodeConditionBuilder here;

    private final OperationHistories status;

    /// Whether a `migrate_from` is paired with a `migrate_to` only if it is not older, and a pending stop is ignored. Pacemaker
    /// does neither. It pairs a node's last `migrate_from` with any `migrate_to` between the same nodes, and it regards a stop as
    /// done as soon as the stop has begun.
    private final boolean matchesHalves;

    MigrationReader(SituationBuilder builder, Primitive resource, NodeConditionBuilder node) {
        this.builder = builder;
        this.resource = resource;
        this.activity = builder.of(resource);
        this.here = node;
        this.status = builder.histories;
        this.matchesHalves = builder.follows(Behavior.MATCH_MIGRATION_HALVES);
    }

    /// Returns the name to look up in the histories. Pacemaker uses the instance's own id, such as `db:0`, and so finds nothing
    /// for anonymous instances.
    private String name() {
        return matchesHalves ? activity.name() : resource.id();
    }

    private Optional<MigrationRoute> routeFromHere(HistoryEntry departure) {
        return departure.route().filter(it -> here.node.name().isSame(it.source().value()));
    }

    private Optional<NodeConditionBuilder> online(String name) {
        return builder.inventoryBuilder.node(name).map(builder::of).filter(it -> it.online);
    }

    /// Reads a successful `migrate_to`, the *departure*. Its meaning depends on the *arrival*, the `migrate_from` on the
    /// target.
    void readSuccessfulDeparture(HistoryEntry departure) {
        var route = routeFromHere(departure);
        if (route.isEmpty()) return;
        String source = route.get().source().value();
        String target = route.get().target().value();

        boolean sourceActed = actedSince(source, departure);
        var arrival = arrival(departure, route.get());
        // A migration that later operations have superseded says nothing about the present.
        if (arrival.isPresent() && sourceActed) return;
        boolean targetIsNewer = hasNewerState(target, Optional.of(departure), arrival);
        if (sourceActed && targetIsNewer) return;
        // The migration is complete. The source is listed in `leftovers`, as it needs a stop.
        if (arrival.filter(HistoryEntry::succeeded).isPresent()) {
            activity.role = Role.STOPPED;
            activity.leftovers.addFirst(here.node);
            return;
        }
        activity.role = Role.STARTED;
        var activeTarget = targetIsNewer ? Optional.<NodeConditionBuilder>empty() : online(target);
        if (arrival.filter(it -> !it.isPending()).isPresent()) {
            // The arrival has failed.
            activeTarget.ifPresentOrElse(
                    it -> builder.recorder.add(resource, it, /* failed= */ true),
                    this::giveUpMigrating);
        } else if (online(target).isEmpty() || !status.isUnknownOn(target, name())) {
            // The arrival has no result yet, so the migration is half done. This branch is skipped
            // if the target is online and has no result for the resource: its probe will decide.
            if (activeTarget.isPresent()) {
                builder.recorder.add(resource, activeTarget.get(), /* failed= */ false);
                if (here.online) {
                    Node to = activeTarget.get().node;
                    activity.halfDone =
                            Optional.of(new MigrationAttempt(here.node, to, departure.began()));
                }
            } else if (!sourceActed) {
                giveUpMigrating();
            }
        }
    }

    /// Marks the resource as failed in a way that needs a stop, and as not migratable. It is then recovered by a restart.
    private void giveUpMigrating() {
        activity.failToStop();
        activity.migratable = false;
    }

    /// Reads a failed `migrate_to`. The resource may run on both ends, unless the target has newer results or has yet to be
    /// probed.
    void readFailedDeparture(HistoryEntry departure) {
        var route = routeFromHere(departure);
        if (route.isEmpty()) return;
        String source = route.get().source().value();
        String target = route.get().target().value();

        activity.role = Role.STARTED;
        var arrival = arrival(departure, route.get()).filter(HistoryEntry::succeeded);
        boolean mayBeOnTarget =
                !status.isUnknownOn(target, name())
                        && !hasNewerState(target, Optional.of(departure), arrival);
        if (mayBeOnTarget) {
            online(target).ifPresent(it -> builder.recorder.add(resource, it, /* failed= */ false));
        } else if (!actedSince(source, departure)) {
            // The migration says nothing about the target, but the source has not run a stop
            // since. Listing it in `leftovers` makes the plan stop the resource there.
            activity.leftovers.addFirst(here.node);
        }
    }

    /// Reads a failed `migrate_from`. The resource may run on both ends, unless the source has newer results or has yet to
    /// be probed.
    void readFailedArrival(HistoryEntry arrival) {
        var route = arrival.route().filter(it -> here.node.name().isSame(it.target().value()));
        if (route.isEmpty()) return;
        String source = route.get().source().value();

        activity.role = Role.STARTED;
        var departure = status.departure(name(), route.get()).filter(HistoryEntry::succeeded);
        boolean mayBeOnSource =
                !status.isUnknownOn(source, name())
                        && !hasNewerState(source, departure, Optional.of(arrival));
        if (mayBeOnSource)
            online(source).ifPresent(it -> builder.recorder.add(resource, it, /* failed= */ true));
    }

    private Optional<HistoryEntry> arrival(HistoryEntry departure, MigrationRoute route) {
        return status.arrival(name(), route)
                .filter(it ->
                        !matchesHalves || HistoryOrder.compareAcrossNodes(it, departure) >= 0);
    }

    /// Whether an operation other than a monitor was run there after this entry.
    private boolean actedSince(String host, HistoryEntry entry) {
        return status.entries(host, name()).stream()
                .filter(other ->
                        switch (other.task()) {
                            case Task.START, Task.MIGRATE_TO, Task.MIGRATE_FROM -> true;
                            case Task.STOP -> !matchesHalves || !other.isPending();
                            default -> false;
                        })
                .anyMatch(it -> it != entry && HistoryOrder.isNewer(it, entry));
    }

    /// Whether a monitor has found the resource stopped there after this entry. As in Pacemaker, that counts only if the
    /// node has a single monitor entry.
    private boolean foundStoppedSince(String host, HistoryEntry entry) {
        var monitors =
                status.entries(host, name()).stream().filter(it -> it.is(Task.MONITOR)).toList();
        return monitors.size() == 1
                && monitors.getFirst().exitCode() == ExitCode.NOT_RUNNING
                && monitors.getFirst().status() == ExecutionStatus.DONE.code()
                && HistoryOrder.isNewer(monitors.getFirst(), entry);
    }

    /// Whether the node has results for the resource that are newer than the migration.
    /// They are compared with the node's own half of the migration if it has one, because the order of entries is more
    /// reliable within a node.
    private boolean hasNewerState(
            String host, Optional<HistoryEntry> departure, Optional<HistoryEntry> arrival) {
        var since = arrival.or(() -> departure);
        if (since.isEmpty()) return false;
        boolean atSource = since.get().attribute("migrate_source", "").equalsIgnoreCase(host);
        HistoryEntry reference = atSource ? departure.orElse(since.get()) : since.get();
        return actedSince(host, reference) || foundStoppedSince(host, reference);
    }
}
