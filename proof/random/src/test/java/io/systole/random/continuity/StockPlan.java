package io.systole.random.continuity;

import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.order.verification.PlanVerifier;
import io.systole.scheduler.placement.need.ReplicationFinder;
import io.systole.transition.Step;
import io.systole.transition.TransitionRun;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// What the graph of the policy `pacemaker` does. Only the steps that can begin count.
final class StockPlan {
    private final DocumentFacts facts;
    private final Schedule schedule;
    private final List<Step> steps = new ArrayList<>();

    StockPlan(DocumentFacts facts, Schedule schedule) {
        this.facts = facts;
        this.schedule = schedule;
        var run = TransitionRun.of(schedule.graph());
        for (var step = run.next(); step.isPresent(); step = run.next()) {
            steps.add(step.get());
            run.confirm(step.get().id());
        }
    }

    boolean includes(Primitive resource, Task operation) {
        return stepsOf(resource, operation).findAny().isPresent();
    }

    /// It is stopped there, or is left on a node that is fenced or shuts down.
    boolean interrupts(Primitive resource, Node home) {
        if (includes(resource, Task.MIGRATE_FROM)) return false;
        return facts.situation().of(home).shuttingDown()
                || stepsOf(resource, Task.STOP).anyMatch(it -> PlannedChanges.isOn(it, home))
                || steps.stream()
                        .anyMatch(it ->
                                it.isFencing()
                                        && !it.isUnfencing()
                                        && PlannedChanges.isOn(it, home));
    }

    /// Whether it passes the plan check, overfills no node, lets no resources meet that must be apart, and respects what only `continuity` knows.
    boolean isPossible() {
        var breaches = new ArrayList<Breach>();
        var checks = new SafetyChecks(facts, new PlannedChanges(schedule.graph()), breaches::add);
        checks.check();
        return breaches.isEmpty()
                && schedule.violations().isEmpty()
                // Pacemaker may take a healthy VM for failed, which would excuse its stop.
                && PlanVerifier.violations(facts.situation(), facts.constraints(), schedule.graph())
                        .isEmpty()
                && !checks.endsBadly()
                && facts.primitives().stream().noneMatch(this::isMishandled)
                && facts.primitives().stream().noneMatch(this::givesWayByStopThatHangs);
    }

    /// Its storage is away, and the plan takes its room for good.
    private boolean givesWayByStopThatHangs(Primitive resource) {
        return resource.isUnique()
                && facts.isHealthy(resource)
                && facts.situation().storageOutage(resource).isPresent()
                && isStoppedOnStayingHost(resource)
                && !includes(resource, Task.START);
    }

    /// Whether it stops or demotes what a blocked or unmanaged resource needs, on a host that stays. `continuity` never does.
    boolean takesFromUnmanaged() {
        for (Primitive user : facts.primitives()) {
            if (facts.of(user).managed() && !facts.of(user).blocked()) continue;
            if (facts.runs(user)
                    && new ResourceDependencies(facts).of(user).stream().anyMatch(this::breaks))
                return true;
            for (Node node : facts.of(user).active())
                for (Colocation rule : facts.constraints().thisWith(user))
                    if (rule.score().isInfinity()
                            && !facts.situation().of(node).shuttingDown()
                            && takesAway(rule, node)) return true;
        }
        return false;
    }

    /// Whether the need is met now, and no longer after the stops on hosts that stay.
    private boolean breaks(ResourceDependencies.Need need) {
        List<Primitive> up = need.of().stream().filter(facts::isHealthy).toList();
        return up.size() >= need.atLeast()
                && up.stream().filter(it -> !isStoppedOnStayingHost(it)).count() < need.atLeast();
    }

    private boolean isStoppedOnStayingHost(Primitive resource) {
        Node home = facts.home(resource).orElseThrow();
        return !facts.situation().of(home).shuttingDown() && interrupts(resource, home);
    }

    private boolean takesAway(Colocation rule, Node node) {
        Task down = rule.primaryRole() == Role.PROMOTED ? Task.DEMOTE : Task.STOP;
        return rule.primary().primitives().stream()
                .filter(it -> facts.isHealthy(it) && facts.of(it).active().contains(node))
                .anyMatch(
                        it -> stepsOf(it, down).anyMatch(step -> PlannedChanges.isOn(step, node)));
    }

    boolean lacksMeasuredMemory(Primitive vm) {
        var memory = facts.situation().memory();
        return memory.free().entrySet().stream()
                .filter(it -> it.getValue() < memory.need(List.of(vm), it.getKey()))
                .anyMatch(host ->
                        Stream.concat(stepsOf(vm, Task.START), stepsOf(vm, Task.MIGRATE_FROM))
                                .anyMatch(it -> PlannedChanges.isOn(it, host.getKey())));
    }

    /// Pacemaker does not know that a migration to such a host would fail.
    boolean usesUnfitHost() {
        return facts.primitives().stream()
                .anyMatch(vm ->
                        facts.of(vm).unfit().defects().keySet().stream()
                                .anyMatch(node ->
                                        stepsOf(vm, Task.MIGRATE_FROM)
                                                .anyMatch(it -> PlannedChanges.isOn(it, node))));
    }

    /// It goes to a host that can't run it or lacks its partner, migrates where that has just failed, is disturbed during its migration, or is moved
    /// against its `on-drain`, with doubtful parameters, or for a failure that only Pacemaker sees. Or it loses the minimum that it needs,
    /// or is stopped while it waits for a fit host.
    private boolean isMishandled(Primitive resource) {
        var activity = facts.of(resource);
        var targets =
                facts.situation().inventory().nodes().stream()
                        .filter(node ->
                                Stream.concat(
                                                stepsOf(resource, Task.START),
                                                stepsOf(resource, Task.MIGRATE_FROM))
                                        .anyMatch(it -> PlannedChanges.isOn(it, node)))
                        .toList();
        boolean isMigrating =
                activity.requiredNode().isPresent()
                        && !(activity.migration() instanceof MigrationState.GivenUp);
        if (activity.change().doubt().isPresent() && !targets.isEmpty()) return true;
        if (targets.stream().anyMatch(it -> hasOldData(resource, it)) || promotesOldData(resource))
            return true;
        if (facts.isHealthy(resource)
                && !activity.active().containsAll(targets)
                && isTakenForFailed(resource)) return true;
        if (!targets.isEmpty()
                && new ResourceDependencies(facts).of(resource).stream().anyMatch(this::endsUnmet))
            return true;
        if (facts.isHealthy(resource)
                && !includes(resource, Task.STOP)
                && new ResourceDependencies(facts)
                        .of(resource).stream().anyMatch(it -> breaks(it) && endsUnmet(it)))
            return true;
        if (isMigrating || isInDoubt(resource) || awaitsFitHost(resource))
            return includes(resource, Task.STOP) || !targets.isEmpty();
        return targets.stream().anyMatch(activity.unfit()::exclude)
                || (includes(resource, Task.MIGRATE_FROM)
                        && targets.stream().anyMatch(activity.unfit()::isIncompatible))
                || targets.stream().anyMatch(it -> lacksPartner(resource, it))
                || (facts.isHealthy(resource)
                        && activity.migrations().avoided().stream()
                                .anyMatch(it -> targets.contains(it.target())))
                || (!targets.isEmpty() && isKeptByOnDrain(resource));
    }

    private boolean hasOldData(Primitive vm, Node host) {
        return ReplicationFinder.find(facts.situation(), facts::constraints).stream()
                .anyMatch(it -> it.vms().contains(vm.id()) && it.on(host.name()).isOld());
    }

    private boolean promotesOldData(Primitive instance) {
        return stepsOf(instance, Task.PROMOTE)
                .map(it -> new NodeName(it.target().orElseThrow().name()))
                .anyMatch(host ->
                        ReplicationFinder.find(facts.situation(), facts::constraints).stream()
                                .anyMatch(it ->
                                        it.resource().equals(instance.baseId())
                                                && it.on(host).isOld()));
    }

    /// Its host shuts down, and all others report that they can't run it.
    private boolean awaitsFitHost(Primitive resource) {
        var situation = facts.situation();
        return facts.of(resource).unfit().areExcluded()
                && facts.home(resource).filter(it -> situation.of(it).shuttingDown()).isPresent()
                && situation.inventory().nodes().stream()
                        .filter(it -> situation.of(it).isUsable())
                        .allMatch(facts.of(resource).unfit()::exclude);
    }

    private boolean isTakenForFailed(Primitive resource) {
        return schedule.explanation().observation().primitives().stream()
                .anyMatch(it -> it.id().equals(resource.id()) && it.failed());
    }

    /// Pacemaker lets an instance that it stops count for `clone-min`.
    private boolean endsUnmet(ResourceDependencies.Need need) {
        return new ResourceDependencies(facts).isMinimum(need)
                && need.of().stream()
                        .noneMatch(it ->
                                includes(it, Task.START)
                                        || (facts.isHealthy(it)
                                                && !interrupts(it, facts.home(it).orElseThrow())));
    }

    /// Pacemaker takes the failed probe of an unmanaged partner for a second copy, and lets the first member of a cloned group
    /// stand for all.
    private boolean lacksPartner(Primitive resource, Node target) {
        return facts.constraints().thisWith(resource).stream()
                .filter(it -> it.score().isInfinity())
                .anyMatch(it ->
                        switch (it.primary()) {
                            case Primitive partner ->
                                    !facts.of(partner).managed()
                                            && !facts.of(partner).active().contains(target);
                            case Clone clone ->
                                    clone.primitives().stream()
                                            .anyMatch(part -> !endsOn(part, target));
                            default -> false;
                        });
    }

    /// Whether an instance of this part of a clone keeps running on the node, or starts there.
    private boolean endsOn(Primitive part, Node node) {
        List<Primitive> there =
                part.top().primitives().stream()
                        .filter(it ->
                                it.baseId().equals(part.baseId())
                                        && facts.of(it).active().contains(node))
                        .toList();
        return there.isEmpty()
                ? stepsOf(part, Task.START).anyMatch(it -> PlannedChanges.isOn(it, node))
                : there.stream().noneMatch(it -> facts.isHealthy(it) && interrupts(it, node));
    }

    /// The members of a group wait for one that is being looked for.
    private boolean isInDoubt(Primitive resource) {
        var concerned = resource.top() instanceof Group group ? group.members() : List.of(resource);
        return concerned.stream().anyMatch(it -> facts.of(it).isLocationUncertain());
    }

    private boolean isKeptByOnDrain(Primitive resource) {
        var situation = facts.situation();
        return switch (resource.onDrain()) {
            case STAY -> facts.home(resource).filter(it -> situation.of(it).standby()).isPresent();
            case STOP ->
                    situation.inventory().nodes().stream()
                            .anyMatch(it -> situation.of(it).isDrained());
            case LIVE, RELOCATE -> false;
        };
    }

    private Stream<Step> stepsOf(Primitive resource, Task operation) {
        String name = resource.isUnique() ? resource.id() : resource.baseId();
        return steps.stream()
                .filter(it -> it.operation().equals(operation))
                .filter(it -> it.resource().filter(r -> r.id().equals(name)).isPresent());
    }
}
