package io.systole.scheduler.facts.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.cib.status.OperationHistories;
import io.systole.model.Behavior;
import io.systole.model.ExitCode;
import io.systole.model.Interval;
import io.systole.model.Policy;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OnFail;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.FailedProbe;
import io.systole.scheduler.facts.migrationhistory.MigratedResource;
import io.systole.scheduler.facts.migrationhistory.MigrationAttempt;
import io.systole.scheduler.facts.migrationhistory.MigrationConclusion;
import io.systole.scheduler.facts.migrationhistory.MigrationEndpointFinder;
import io.systole.scheduler.facts.migrationhistory.NodeReachability;
import io.systole.scheduler.facts.migrationhistory.UncertainMigrations;
import io.systole.scheduler.facts.situation.FencingReason;
import io.systole.scheduler.facts.transfer.MigrationOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Corrects the state that a node's history gives a resource after a failed or half-finished live migration, using the probe
/// results of both ends. [MigrationStates] then derives the migration's state.
///
/// In Pacemaker a failed migration is a failure of the resource, which is then stopped on both nodes: the histories are used as
/// they are. Under `continuity` a failed migration is no failure of the resource: source and target are probed, and the resource
/// stays where it runs. A half-finished migration is finished, and the remains of a completed one are cleaned up, before anything
/// else is done to the resource.
final class ProbedMigrations {
    private final boolean isEnabled;
    private final SituationBuilder builder;
    private final OperationHistories status;

    /// Each outcome is decided once, so that it stays the same while histories are being read.
    private final Map<MigratedResource, Optional<MigrationConclusion>> outcomes = new HashMap<>();

    /// Caches the results of [#appliesTo].
    private final Map<Primitive, Boolean> applies = new HashMap<>();

    private final MigrationEndpointFinder endpoints;
    private final Map<Primitive, List<Node>> failedProbes = new HashMap<>();

    ProbedMigrations(SituationBuilder builder) {
        Policy policy = builder.inventoryBuilder.policy();
        this.isEnabled = policy.has(Behavior.PROBE_AFTER_FAILED_MIGRATION);
        this.builder = builder;
        this.status = builder.histories;
        this.endpoints = new MigrationEndpointFinder(policy, status);
    }

    /// Returns whether a node can still answer. One that is being evacuated is unclean, but alive: it can be probed, and
    /// its outgoing migrations continue.
    NodeReachability reachability(Node node) {
        var condition = builder.of(node);
        if (condition.isBeingEvacuated()) return NodeReachability.REACHABLE;
        if (condition.unclean) return NodeReachability.LOST;
        return condition.online ? NodeReachability.REACHABLE : NodeReachability.DOWN;
    }

    /// Requests fencing for each source or target of an uncertain migration that has left the cluster while the resource may have
    /// run on it. Call this before histories are read, because their interpretation depends on which nodes are lost.
    void fenceVanishedEnds(Primitive resource) {
        if (!builder.inventoryBuilder.options().fencingEnabled()
                || !resource.isUnique()
                || resource.options().unmanaged()
                || !appliesTo(resource)) return;
        for (Node end :
                migrationsOf(MigratedResource.single(resource.id(), /* removed= */ false))
                        .vanishedEnds())
            if (end.isClusterNode() && !builder.of(end).maintenance && !builder.of(end).pending)
                builder.fencing.request(
                        end, new FencingReason.Active(resource, /* mayReconnect= */ false));
    }

    private UncertainMigrations migrationsOf(MigratedResource subject) {
        return new UncertainMigrations(
                subject, status, builder.inventoryBuilder, builder.domains, this::reachability);
    }

    private Optional<MigrationConclusion> outcome(Primitive resource, Node node) {
        if (!appliesTo(resource)) return Optional.empty();
        var subject = subject(resource, node);
        if (!builder.domains.areNeededFor(resource) && status.migrations(subject.name()).isEmpty())
            return Optional.empty();
        return outcomes.computeIfAbsent(subject, it -> migrationsOf(it).conclusion(resource));
    }

    /// Identifies the resource in the histories. An anonymous clone instance has no name of its own there, so it is
    /// identified by its node, and by the other end of its migration.
    private MigratedResource subject(Primitive resource, Node node) {
        if (resource.isUnique())
            return MigratedResource.single(resource.id(), resource.isRemoved());
        String host = node.name().value();
        String name = builder.of(resource).name();
        return endpoints
                .otherEnd(name, host)
                .map(otherEnd -> MigratedResource.instanceBetween(host, otherEnd, name))
                .orElseGet(() -> MigratedResource.instanceOn(host, name));
    }

    /// Whether the rules of this class apply to the resource. Once a migration has failed, an explicit `on-fail` for
    /// migrations takes precedence over them.
    private boolean appliesTo(Primitive resource) {
        return isEnabled && applies.computeIfAbsent(resource, this::isLeftToPolicy);
    }

    /// Whether the resource is no fence device, and no `on-fail` overrides the policy. `on-fail` matters only once a
    /// migration has failed; a departure that found the resource already gone does not count as failed.
    private boolean isLeftToPolicy(Primitive resource) {
        if (resource.isFenceDevice()) return false;
        boolean hasNeverFailed =
                resource.isUnique()
                        && resource.isMigratable()
                        && status.migrations(resource.id()).stream()
                                .noneMatch(it -> it.hasFailed() && !it.foundNothingToMigrate());
        return hasNeverFailed
                || (leavesFailureToPolicy(resource, Task.MIGRATE_TO)
                        && leavesFailureToPolicy(resource, Task.MIGRATE_FROM));
    }

    private boolean leavesFailureToPolicy(Primitive resource, TaskName task) {
        var options =
                builder.inventoryBuilder.operation(resource, task, Interval.ONCE, Optional.empty());
        return MigrationOptions.leavesFailureToPolicy(options);
    }

    /// Returns a node's history of one resource without obsolete entries.
    ///
    /// If the first run of a recurring monitor fails, it is recorded both as failed and as pending. The pending
    /// entry remains even when the resource has been found stopped since.
    List<HistoryEntry> withoutObsolete(List<HistoryEntry> entries) {
        if (!isEnabled || !hasPending(entries)) return entries;
        long stoppedAt = 0;
        for (HistoryEntry entry : entries)
            if (saysStopped(entry)) stoppedAt = Math.max(stoppedAt, entry.lastChange());
        var relevant = new ArrayList<HistoryEntry>(entries.size());
        for (HistoryEntry entry : entries) {
            boolean isForgotten =
                    entry.isRecurring() && entry.isPending() && entry.lastChange() < stoppedAt;
            if (!isForgotten) relevant.add(entry);
        }
        return relevant;
    }

    private static boolean hasPending(List<HistoryEntry> entries) {
        for (HistoryEntry entry : entries) if (entry.isPending()) return true;
        return false;
    }

    private static boolean saysStopped(HistoryEntry entry) {
        return entry.is(Task.STOP)
                ? entry.succeeded()
                : entry.is(Task.MONITOR) && entry.exitCode() == ExitCode.NOT_RUNNING;
    }

    /// Whether the entry is evaluated here, and not by the replay of the history. That holds for a migration's entry that
    /// no longer shows where the resource runs, and for one on a node about which the probes have led to a conclusion.
    boolean evaluates(Primitive resource, Node node, HistoryEntry entry) {
        if (!entry.task().isMigration() || !appliesTo(resource)) return false;
        return migrationsOf(subject(resource, node)).isOutdated(entry, node.name().value())
                || outcome(resource, node).flatMap(it -> it.at(node)).isPresent();
    }

    /// Whether a probe has found the resource running without problems, or it has migrated away. Either result cancels earlier
    /// failures. Normally the start after those failures does that, but its entry may be gone: a probe's result replaces the
    /// entry, and a rewrite of the history drops it.
    boolean cancelsFailures(HistoryEntry entry) {
        return isEnabled
                && (entry.isProbe() || entry.is(Task.MIGRATE_TO))
                && entry.exitCode() == ExitCode.OK;
    }

    /// Corrects the role that was derived from the node's history, by the conclusion about the resource's place: it runs
    /// `HERE`, it is `NOT_HERE`, or the node has only a `LEFTOVER` to stop.
    ///
    /// @param onFail the `on-fail` reaction that the failures in this history call for
    /// @return the reaction to the failures that still count
    OnFail apply(Primitive resource, NodeConditionBuilder node, OnFail onFail) {
        if (resource.isUnique()
                && status.isUneventful(resource.id())
                && !builder.domains.areNeededFor(resource)) return onFail;
        var place = outcome(resource, node.node).flatMap(it -> it.at(node.node));
        var activity = builder.of(resource);
        // If no uncertain migration concerns this node, only a failed probe may need a correction.
        if (place.isEmpty()) {
            // Where the history already counts as stopped, a stop would only be a risk. For
            // example,
            // on a node that lacks the agent it would fail, and the node would be fenced.
            if (!activity.role.above(Role.STOPPED)
                    || onFail == OnFail.BLOCK
                    || !isOnlyFailedProbe(resource, node.node)) return onFail;
            // Only a failed probe suggests that it runs here, and it is known to run elsewhere. It
            // gets a stop here, but is not restarted for being active twice.
            failedProbes.computeIfAbsent(resource, _ -> new ArrayList<>()).add(node.node);
            return markAsStopped(activity, onFail);
        }
        return switch (place.get()) {
            case HERE -> {
                if (!activity.role.above(Role.STOPPED) && !hasEndedUnmanaged(resource, node.node))
                    activity.role = activity.activeRole();
                yield onFail;
            }
            case NOT_HERE, POSSIBLY -> markAsStopped(activity, onFail);
            case LEFTOVER -> {
                activity.leftovers.addFirst(node.node);
                yield markAsStopped(activity, onFail);
            }
        };
    }

    /// Whether the monitor of an unmanaged resource has found it stopped since the probe. That is no failure, and no stop
    /// follows.
    private boolean hasEndedUnmanaged(Primitive resource, Node node) {
        if (!resource.options().unmanaged()) return false;
        var entries =
                HistoryOrder.withLateFailureLast(
                        HistoryOrder.sorted(builder.entries(node, builder.of(resource).name())));
        return !entries.isEmpty()
                && entries.getLast().isRecurring()
                && entries.getLast().exitCode() == ExitCode.NOT_RUNNING;
    }

    /// Whether only a failed probe, or a failed stop after it, indicates that the resource runs on the node, while it is known to
    /// run elsewhere.
    private boolean isOnlyFailedProbe(Primitive resource, Node node) {
        return resource.isUnique()
                && appliesTo(resource)
                && FailedProbe.isOnlyEvidence(
                        node.name().value(),
                        resource.id(),
                        status,
                        other ->
                                builder.inventoryBuilder
                                        .node(other)
                                        .filter(it ->
                                                reachability(it) == NodeReachability.REACHABLE)
                                        .isPresent());
    }

    /// Records the resource as stopped on this node, and returns what remains of its `on-fail`. Failures on this node no
    /// longer concern the resource, but they may still require fencing.
    private static OnFail markAsStopped(ActivityBuilder activity, OnFail onFail) {
        activity.role = Role.STOPPED;
        return onFail == OnFail.FENCE ? onFail : OnFail.IGNORE;
    }

    /// Returns the conclusion about the resource's latest uncertain migration, from the histories of all nodes.
    Optional<MigrationConclusion> outcome(Primitive resource) {
        // For a resource that may run only once, any node will do.
        var nodes =
                resource.isUnique()
                        ? builder.inventoryBuilder.nodes()
                        : builder.of(resource).active;
        return nodes.stream().findFirst().flatMap(node -> outcome(resource, node));
    }

    /// Returns the nodes on which a failed probe is the only sign of the resource.
    List<Node> failedProbes(Primitive resource) {
        return failedProbes.getOrDefault(resource, List.of());
    }

    /// Whether the resource runs on that end of its half-finished migration; empty without a later report from there.
    Optional<Boolean> runsOn(Primitive resource, Node end, MigrationAttempt attempt) {
        return migrationsOf(subject(resource, end)).runsOn(end, attempt.source(), attempt.target());
    }
}
