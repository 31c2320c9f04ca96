package io.systole.scheduler.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.Interval;
import io.systole.model.Policy;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.OnFail;
import io.systole.scheduler.inventory.OperationOptions;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.migrationhistory.AvoidedTarget;
import io.systole.scheduler.migrationhistory.FailedProbe;
import io.systole.scheduler.migrationhistory.HistoryOrder;
import io.systole.scheduler.migrationhistory.MigratedResource;
import io.systole.scheduler.migrationhistory.MigrationBackoff;
import io.systole.scheduler.migrationhistory.MigrationConclusion;
import io.systole.scheduler.migrationhistory.MigrationEndpoints;
import io.systole.scheduler.migrationhistory.MigrationOptions;
import io.systole.scheduler.migrationhistory.MigrationTraces;
import io.systole.scheduler.migrationhistory.NodeReachability;
import io.systole.scheduler.migrationhistory.RequiredNode;
import io.systole.scheduler.migrationhistory.RequiredNode.Because;
import io.systole.scheduler.migrationhistory.StatusIndex;
import io.systole.scheduler.migrationhistory.UncertainMigrations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The policy `continuity`: probes both ends of an uncertain migration, and uses their answers.
final class ProbedMigrations implements MigrationPolicy {
    private final SituationBuilder builder;
    private final StatusIndex status;
    private final UncertainMigrations uncertainMigrations;
    private final MigrationBackoff backoff;
    private final Map<Primitive, Boolean> applies = new HashMap<>();
    private final MigrationEndpoints endpoints;
    private final Map<Primitive, List<Node>> uncertainNodes = new HashMap<>();

    ProbedMigrations(SituationBuilder builder, StatusIndex status) {
        this.builder = builder;
        this.status = status;
        this.uncertainMigrations =
                new UncertainMigrations(status, builder.inventoryBuilder, this::reachability);
        this.backoff = new MigrationBackoff(status, builder.inventoryBuilder);
        this.endpoints = MigrationEndpoints.under(Policy.CONTINUITY, status);
    }

    /// A host that is emptied before it is fenced is alive. It can be probed, and its outgoing migrations continue.
    private NodeReachability reachability(Node node) {
        var condition = builder.of(node);
        if (condition.isBeingEvacuated()) return NodeReachability.REACHABLE;
        if (condition.unclean) return NodeReachability.LOST;
        return condition.online ? NodeReachability.REACHABLE : NodeReachability.DOWN;
    }

    private Optional<MigrationConclusion> outcome(Primitive resource, Node node) {
        return appliesTo(resource)
                ? uncertainMigrations.of(subject(resource, node))
                : Optional.empty();
    }

    private MigratedResource subject(Primitive resource, Node node) {
        if (resource.isUnique())
            return resource.isRemoved()
                    ? MigratedResource.removed(resource.id())
                    : MigratedResource.single(resource.id());
        String host = node.name().value();
        String name = builder.of(resource).name();
        return endpoints
                .otherEnd(name, host)
                .map(otherEnd -> MigratedResource.instanceBetween(host, otherEnd, name))
                .orElseGet(() -> MigratedResource.instanceOn(host, name));
    }

    /// Explicit `on-fail` settings for migrations take precedence.
    /// (RESET_REMOTE is only the default for connections.)
    private boolean appliesTo(Primitive resource) {
        return applies.computeIfAbsent(resource, this::isLeftToPolicy);
    }

    private boolean isLeftToPolicy(Primitive resource) {
        return !resource.isFenceDevice()
                && isLeftToPolicy(resource, Task.MIGRATE_TO)
                && isLeftToPolicy(resource, Task.MIGRATE_FROM);
    }

    private boolean isLeftToPolicy(Primitive resource, TaskName task) {
        var options =
                OperationOptions.of(
                        builder.inventoryBuilder, resource, task, Interval.ONCE, Optional.empty());
        return switch (options.onFail(true)) {
            case IGNORE, RESTART, RESET_REMOTE -> true;
            case DEMOTE, RESTART_CONTAINER, BAN, BLOCK, STOP, STANDBY, FENCE -> false;
        };
    }

    /// If the first run of a recurring monitor fails, it is recorded both as failed and as pending. The pending
    /// entry remains even when the resource has been found stopped since.
    @Override
    public List<HistoryEntry> relevant(List<HistoryEntry> entries) {
        long stopped = 0;
        for (HistoryEntry entry : entries)
            if (saysStopped(entry)) stopped = Math.max(stopped, entry.lastChange());
        var relevant = new ArrayList<HistoryEntry>(entries.size());
        for (HistoryEntry entry : entries) {
            boolean isForgotten =
                    entry.interval().isRecurring()
                            && entry.status() == ExecutionStatus.PENDING.code()
                            && entry.lastChange() < stopped;
            if (!isForgotten) relevant.add(entry);
        }
        return relevant;
    }

    private static boolean saysStopped(HistoryEntry entry) {
        return entry.task().equals(Task.STOP)
                ? MigrationTraces.succeeded(entry)
                : entry.task().equals(Task.MONITOR) && entry.exitCode() == ExitCode.NOT_RUNNING;
    }

    @Override
    public boolean isEvaluatedByPolicy(Primitive resource, Node node, HistoryEntry entry) {
        if (!entry.task().isMigration() || !appliesTo(resource)) return false;
        var subject = subject(resource, node);
        return uncertainMigrations.isOutdated(subject, entry, node.name().value())
                || uncertainMigrations.of(subject).flatMap(it -> it.at(node)).isPresent();
    }

    @Override
    public boolean isSuccessfulProbe(HistoryEntry entry) {
        return entry.task().equals(Task.MONITOR)
                && !entry.interval().isRecurring()
                && entry.exitCode() == ExitCode.OK;
    }

    @Override
    public OnFail apply(Primitive resource, NodeConditionBuilder node, OnFail found) {
        var place = outcome(resource, node.node).flatMap(it -> it.at(node.node));
        var activity = builder.of(resource);
        if (place.isEmpty()) {
            // With on-fail=ignore a failed stop counts as done. Another would fail again,
            // without end.
            boolean isIgnored =
                    activity.failureIgnored
                            && found == OnFail.IGNORE
                            && activity.role == Role.STOPPED;
            if (isIgnored || found == OnFail.BLOCK || !isOnlyFailedProbe(resource, node.node))
                return found;
            uncertainNodes.computeIfAbsent(resource, _ -> new ArrayList<>()).add(node.node);
            return markAsStopped(activity, found);
        }
        return switch (place.get()) {
            case HERE -> {
                if (!activity.role.above(Role.STOPPED) && !hasEndedUnmanaged(resource, node.node))
                    activity.role = activity.activeRole();
                yield found;
            }
            case NOT_HERE -> markAsStopped(activity, found);
            case LEFTOVER -> {
                activity.danglingSources.addFirst(node.node);
                yield markAsStopped(activity, found);
            }
        };
    }

    /// Its monitor has missed it since the probe. For an unmanaged resource that is no failure, and no stop follows.
    private boolean hasEndedUnmanaged(Primitive resource, Node node) {
        if (!resource.options().unmanaged()) return false;
        var entries =
                HistoryOrder.withLateFailureLast(
                        HistoryOrder.sorted(
                                status.entries(node.name().value(), builder.of(resource).name())));
        return !entries.isEmpty()
                && entries.getLast().interval().isRecurring()
                && entries.getLast().exitCode() == ExitCode.NOT_RUNNING;
    }

    /// Whether only a failed probe, or a failed stop after it, indicates that it runs there, while it is known to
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

    /// Failures on this node no longer concern the resource, but they may still require fencing.
    private static OnFail markAsStopped(ActivityBuilder activity, OnFail found) {
        activity.role = Role.STOPPED;
        return found == OnFail.FENCE ? found : OnFail.IGNORE;
    }

    @Override
    public boolean isBeingSearched(Primitive resource) {
        return reportingNode(resource, builder.of(resource))
                .flatMap(node -> outcome(resource, node))
                .filter(it -> it.nodesToProbe().stream().anyMatch(this::isClean))
                .isPresent();
    }

    @Override
    public void settle() {
        for (Resource resource : builder.inventoryBuilder.topLevel())
            resource.forEachPrimitive(this::settle);
    }

    private void settle(Primitive resource) {
        var activity = builder.of(resource);
        // The migration is finished first. Then the resource is stopped where its state was
        // uncertain.
        if (activity.partialMigration.isEmpty())
            uncertainNodes
                    .getOrDefault(resource, List.of())
                    .forEach(activity.danglingSources::addFirst);
        // On a host that is down there is nothing left to stop.
        activity.danglingSources.removeIf(node -> reachability(node) == NodeReachability.DOWN);
        var found = reportingNode(resource, activity).flatMap(node -> outcome(resource, node));
        found.flatMap(MigrationConclusion::unconfirmed)
                .ifPresent(node -> activity.uncheckedOn = Optional.of(node));
        var outcome = found.filter(it -> it.nodesToProbe().stream().anyMatch(this::isClean));
        if (resource.isUnique())
            outcome.flatMap(MigrationConclusion::likelyNode)
                    .ifPresent(node -> assumeActive(resource, node));
        if (resource.isMigratable() && !activity.active.isEmpty())
            activity.failedTargets = backoff.of(resource, activity.name());
        if (resource.options().unmanaged()) probeOnly(activity, outcome);
        if (!activity.managed || activity.active.isEmpty()) return;
        if (activity.requestedRole == Role.STOPPED || resource.isRemoved()) {
            outcome.ifPresent(it -> stopWherever(activity, it));
            return;
        }
        var nodesToProbe =
                outcome.map(MigrationConclusion::nodesToProbe)
                        .orElseGet(() -> probeAfterLoss(resource, activity));
        if (!nodesToProbe.isEmpty()) {
            activity.requiredNode =
                    outcome.flatMap(MigrationConclusion::likelyNode)
                            .or(() -> Optional.of(nodesToProbe.getFirst()))
                            .map(node -> new RequiredNode(node, Because.ASKING, nodesToProbe));
        } else if (!activity.failed) {
            activity.requiredNode = unfinished(resource, activity);
        }
    }

    /// Nothing will finish the migration of an unmanaged resource. Probes tell how far it has come.
    private static void probeOnly(ActivityBuilder activity, Optional<MigrationConclusion> outcome) {
        outcome.ifPresent(it -> it.nodesToProbe().forEach(activity.knownOn::remove));
        activity.partialMigration.ifPresent(
                it -> List.of(it.source(), it.target()).forEach(activity.knownOn::remove));
    }

    /// For a resource that may run only once, any node will do.
    private Optional<Node> reportingNode(Primitive resource, ActivityBuilder activity) {
        return resource.isUnique()
                ? builder.inventoryBuilder.nodes().stream().findFirst()
                : activity.active.stream().findFirst();
    }

    private boolean isClean(Node node) {
        return builder.of(node).isClean();
    }

    /// One end of a half-finished migration turned out to need fencing while histories were being read. The other
    /// end is probed, unless it has already reported.
    private List<Node> probeAfterLoss(Primitive resource, ActivityBuilder activity) {
        if (activity.partialMigration.isEmpty() || activity.failed) return List.of();
        Node source = activity.partialMigration.get().source();
        Node target = activity.partialMigration.get().target();
        boolean sourceIsLost = isLost(source);
        boolean targetIsLost = isLost(target);
        if (sourceIsLost == targetIsLost) return List.of();
        Node lost = sourceIsLost ? source : target;
        Node remaining = sourceIsLost ? target : source;
        var runs =
                uncertainMigrations.runsOn(subject(resource, remaining), remaining, source, target);
        activity.partialMigration = Optional.empty();
        activity.active.remove(runs.orElse(true) ? lost : remaining);
        return runs.isPresent() ? List.of() : List.of(remaining);
    }

    private boolean isLost(Node node) {
        return builder.of(node).unclean && !builder.of(node).isBeingEvacuated();
    }

    /// It is assumed to run on a host that has no history of it.
    private void assumeActive(Primitive resource, Node node) {
        var activity = builder.of(resource);
        if (activity.active.contains(node)) return;
        activity.role = activity.activeRole();
        new ActivityRecorder(builder).add(resource, builder.of(node), false);
    }

    /// It must be stopped anyway. So it is stopped wherever it may run, and no node needs to be probed.
    private static void stopWherever(ActivityBuilder activity, MigrationConclusion outcome) {
        for (Node node : outcome.nodesToProbe())
            if (!activity.active.contains(node) && !activity.danglingSources.contains(node))
                activity.danglingSources.addFirst(node);
    }

    private Optional<RequiredNode> unfinished(Primitive resource, ActivityBuilder activity) {
        if (activity.partialMigration.isPresent()) {
            Node target = activity.partialMigration.get().target();
            return require(target, Because.HALF_DONE);
        }
        var current = builder.currentNode(resource);
        if (current.isEmpty() || activity.active.size() > 1) return Optional.empty();
        var destination = migrationTarget(resource, current.get());
        if (destination.isPresent()) return require(destination.get(), Because.UNDER_WAY);
        if (!activity.danglingSources.isEmpty()) return require(current.get(), Because.CLEAN_UP);
        int failures =
                activity.failedTargets.stream()
                        .filter(it -> !it.isOver())
                        .mapToInt(AvoidedTarget::failures)
                        .sum();
        boolean isGivenUp = failures >= MigrationOptions.of(resource).attempts();
        if (!builder.of(current.get()).shuttingDown)
            return isGivenUp ? require(current.get(), Because.GIVEN_UP) : Optional.empty();
        boolean isOver = ShutdownDeadline.isOver(current.get(), builder.inventoryBuilder.now());
        if (isGivenUp || (failures > 0 && isOver)) leaveByStopAndStart(activity);
        return Optional.empty();
    }

    /// A shutdown doesn't wait for a migration that keeps failing. The resource is stopped and can then start on
    /// any node.
    private static void leaveByStopAndStart(ActivityBuilder activity) {
        activity.migratable = false;
        activity.failedTargets = List.of();
    }

    /// The target of a migration in progress. Other resources are planned as if it were already there, because it
    /// will be before they could make room for it or join it.
    private Optional<Node> migrationTarget(Primitive resource, Node source) {
        return status.entries(source.name().value(), builder.of(resource).name()).stream()
                .filter(entry ->
                        entry.task().equals(Task.MIGRATE_TO)
                                && entry.status() == ExecutionStatus.PENDING.code())
                .flatMap(entry -> entry.attribute("migrate_target").stream())
                .flatMap(target -> builder.inventoryBuilder.node(target).stream())
                .findFirst();
    }

    private Optional<RequiredNode> require(Node node, Because because) {
        var condition = builder.of(node);
        return condition.isClean() && !condition.pending
                ? Optional.of(new RequiredNode(node, because, List.of()))
                : Optional.empty();
    }
}
