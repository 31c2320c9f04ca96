package io.systole.random.continuity;

import io.systole.cib.Cib;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.random.continuity.Breach.Promise;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.ClusterOptions.PlacementStrategy;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.transition.Step;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Never worse than Pacemaker: on the same input, `continuity` stops no healthy resource that the policy `pacemaker` keeps
/// running or migrates live. `docs/continuity.md` lists the exceptions.
record PacemakerComparison(
        Cib cib, Instant now, DocumentFacts facts, ImpactJudge judge, PlannedChanges changes) {

    private static final Set<Necessity> EXCEPTIONS =
            EnumSet.of(
                    Necessity.NOT_WANTED,
                    Necessity.NO_QUORUM,
                    Necessity.DEPENDENCY_GONE,
                    Necessity.CHANGED);

    void check(Consumer<Breach> breaches) {
        var stopped =
                facts.primitives().stream()
                        .filter(it -> !it.isFenceDevice() && !it.isConnection())
                        .filter(it -> judge.fate(it) instanceof ResourceFate.Interrupted)
                        .filter(it -> !facts.of(it).failed() && !isException(it))
                        .toList();
        if (stopped.isEmpty()) return;
        List<Step> steps = Scheduler.schedule(cib, now, Policy.PACEMAKER).graph().steps();
        boolean stopsAnother = stopsAnother(steps);
        for (Primitive resource : stopped)
            if (!isInterrupted(resource, facts.home(resource).orElseThrow(), steps)
                    && !stopsOnOtherEnd(resource, steps)
                    && !(stopsAnother && competesForRoom(resource)))
                breaches.accept(
                        new Breach(
                                Promise.NEVER_WORSE,
                                resource.id(),
                                "stopped as "
                                        + judge.necessity(resource)
                                                .map(Necessity::name)
                                                .orElse("needless")));
    }

    /// During a migration the two policies may stop it on different nodes.
    private boolean stopsOnOtherEnd(Primitive resource, List<Step> steps) {
        return facts.isSentToDoomedNode(resource)
                && facts.situation().inventory().nodes().stream()
                        .anyMatch(it -> isInterrupted(resource, it, steps));
    }

    private boolean stopsAnother(List<Step> steps) {
        return facts.primitives().stream()
                .filter(it -> facts.runs(it) && !it.isFenceDevice())
                .filter(it -> !(judge.fate(it) instanceof ResourceFate.Interrupted))
                .anyMatch(it -> isInterrupted(it, facts.home(it).orElseThrow(), steps));
    }

    /// Where not all can run, Pacemaker keeps one by interrupting another.
    private boolean competesForRoom(Primitive resource) {
        return facts.situation().inventory().options().placement() != PlacementStrategy.DEFAULT
                || resource.lineage().stream()
                        .flatMap(it ->
                                Stream.concat(
                                        facts.constraints().thisWith(it).stream(),
                                        facts.constraints().withThis(it).stream()))
                        .anyMatch(it -> it.score().isMinusInfinity());
    }

    /// A service that is relocated because a VM gets its room.
    private boolean makesRoom(Primitive resource) {
        Node home = facts.home(resource).orElseThrow();
        return facts.situation().inventory().options().placement() != PlacementStrategy.DEFAULT
                && judge.necessity(resource).equals(Optional.of(Necessity.NOT_MIGRATABLE))
                && facts.primitives().stream()
                        .anyMatch(it ->
                                changes.includes(it, Task.MIGRATE_FROM, home)
                                        || (it.isVm()
                                                && facts.of(it).failed()
                                                && changes.includes(it, Task.START, home)));
    }

    /// Pacemaker would have restarted it at the first failure. It sees none now, because probes have replaced the entries.
    private boolean givesWayToShutdown(Primitive resource) {
        Node home = facts.home(resource).orElseThrow();
        return facts.situation().of(home).shuttingDown()
                && facts.hasUsedUpItsMigrations(resource, home);
    }

    private boolean isException(Primitive resource) {
        return resource.top() instanceof Clone
                || ImpactJudge.allowsInterruption(resource)
                || judge.hasLostPartner(resource)
                || judge.hasLostDependency(resource)
                || makesRoom(resource)
                || givesWayToShutdown(resource)
                || judge.necessity(resource).filter(EXCEPTIONS::contains).isPresent();
    }

    private static boolean isInterrupted(Primitive resource, Node home, List<Step> steps) {
        String name = resource.isUnique() ? resource.id() : resource.baseId();
        var own =
                steps.stream()
                        .filter(it -> it.resource().filter(r -> r.id().equals(name)).isPresent())
                        .toList();
        if (own.stream().anyMatch(it -> it.operation().equals(Task.MIGRATE_FROM))) return false;
        return own.stream()
                        .anyMatch(it ->
                                it.operation().equals(Task.STOP) && PlannedChanges.isOn(it, home))
                || steps.stream()
                        .anyMatch(it ->
                                it.isFencing()
                                        && !it.isUnfencing()
                                        && PlannedChanges.isOn(it, home));
    }
}
