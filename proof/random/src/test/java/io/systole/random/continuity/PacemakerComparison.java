package io.systole.random.continuity;

import io.systole.cib.Cib;
import io.systole.model.Policy;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.random.promise.Exemption;
import io.systole.random.promise.Promise;
import io.systole.random.promise.Tally;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.simulator.Simulation;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Never worse than Pacemaker: on the same input, `continuity` stops no healthy resource that the policy `pacemaker` keeps
/// running or migrates live. Where resources compete for room, it may lose others than Pacemaker, but not more, and that includes
/// what stays down. `docs/reference/continuity.md` lists the exceptions.
record PacemakerComparison(
        Cib cib,
        Instant now,
        Schedule schedule,
        DocumentFacts facts,
        ImpactJudge judge,
        PlannedChanges changes) {
    private static final Set<Necessity> EXCEPTIONS =
            EnumSet.of(
                    Necessity.NOT_WANTED,
                    Necessity.NO_QUORUM,
                    Necessity.DEPENDENCY_GONE,
                    Necessity.CHANGED);

    /// The least first.
    private enum Harm {
        SERVICE_RESTARTS,
        SERVICE_STAYS_DOWN,
        VM_STAYS_DOWN,
        SERVICE_STOPS,
        VM_RESTARTS,
        VM_STOPS;

        static Harm ofStop(Primitive resource, boolean startsAgain) {
            if (isVm(resource)) return startsAgain ? VM_RESTARTS : VM_STOPS;
            return startsAgain ? SERVICE_RESTARTS : SERVICE_STOPS;
        }

        static Harm ofStayingDown(Primitive resource) {
            return isVm(resource) ? VM_STAYS_DOWN : SERVICE_STAYS_DOWN;
        }

        private static boolean isVm(Primitive resource) {
            return resource.isVm() || resource.isMigratable();
        }

        boolean isStop() {
            return this != SERVICE_STAYS_DOWN && this != VM_STAYS_DOWN;
        }
    }

    private record Loss(Primitive resource, Harm harm) {
        static final Comparator<Loss> BY_WEIGHT =
                Comparator.comparingInt(Loss::priority).thenComparing(Loss::harm);

        private int priority() {
            return harm == Harm.SERVICE_RESTARTS ? Integer.MIN_VALUE : resource.top().priority();
        }
    }

    void check(Tally tally, Predicate<String> runsUnseen, Consumer<Breach> breaches) {
        List<Loss> ours = losses(it -> ourHarm(it).filter(_ -> !isException(it)));
        if (ours.isEmpty()) return;
        var stock = new StockPlan(facts, Scheduler.schedule(cib, now, Policy.PACEMAKER));
        // An exception is left out on both sides, unless Pacemaker harms it more.
        Predicate<Primitive> counts =
                it -> ourHarm(it).isEmpty() || !isException(it) || isSpared(it, stock);
        List<Loss> allOurs =
                losses(it ->
                        ourHarm(it).filter(_ -> counts.test(it)).map(harm -> weighed(it, harm)));
        List<Loss> theirs = losses(it -> theirHarm(it, stock).filter(_ -> counts.test(it)));
        boolean losesMore =
                Arrays.compare(
                                allOurs.toArray(Loss[]::new),
                                theirs.toArray(Loss[]::new),
                                Loss.BY_WEIGHT)
                        > 0;
        for (Loss loss : ours) {
            Primitive resource = loss.resource();
            if (theirHarm(resource, stock).isPresent() || movesAsConfigured(loss)) continue;
            boolean isStop = loss.harm().isStop();
            boolean isTradeOff =
                    facts.competesForRoom(resource)
                            || sparesPartner(loss, stock)
                            || judge.necessity(resource).equals(Optional.of(Necessity.OUTRANKED))
                            || (!isStop && keptPrimaries(resource).findAny().isPresent());
            if (isTradeOff ? !losesMore : !isStop) continue;
            tally.broken(Promise.NEVER_WORSE)
                    .unless(Exemption.CLEANED_UP, () -> !isStop && runsUnseen.test(resource.id()))
                    .unless(
                            Exemption.UNSAFE_ALTERNATIVE,
                            () ->
                                    (isTradeOff ? !stock.isPossible() : stock.usesUnfitHost())
                                            || stock.takesFromUnmanaged()
                                            || followsVmToMemory(loss, stock))
                    .unless(
                            Exemption.SHUTDOWN_WITHOUT_ROOM,
                            () -> needsRestartElsewhere(resource, stock))
                    .unless(Exemption.DEPENDENCY_DOWN, () -> !isStop && needsException(resource))
                    .unless(Exemption.HANDOVER, () -> startsAfterHandover(loss))
                    .unless(Exemption.PROBES_FIRST, () -> startsAfterItsProbes(loss))
                    .orElse(() ->
                            breaches.accept(
                                    new Breach(
                                            Promise.NEVER_WORSE, resource.id(), describe(loss))));
        }
    }

    /// A service follows a VM by a finite score, and Pacemaker sends that VM to a host which lacks its measured memory.
    private boolean followsVmToMemory(Loss loss, StockPlan stock) {
        return loss.harm() == Harm.SERVICE_RESTARTS
                && facts.constraints().thisWith(loss.resource().top()).stream()
                        .filter(it -> !it.score().isMandatory())
                        .flatMap(it -> it.primary().primitives().stream())
                        .anyMatch(stock::lacksMeasuredMemory);
    }

    /// The comparison is with a CIB that has all constraints with storage. Without them Pacemaker moves this storage, too.
    private boolean movesAsConfigured(Loss loss) {
        return loss.harm() == Harm.SERVICE_RESTARTS
                && loss.resource().agent().isStorage()
                && new StockPlan(
                                facts,
                                Scheduler.schedule(schedule.input().cib(), now, Policy.PACEMAKER))
                        .includes(loss.resource(), Task.START);
    }

    /// It depends on a healthy resource that we have to stop, and Pacemaker does not.
    private boolean needsException(Primitive resource) {
        return judge.needsWhatStaysDown(
                resource,
                it ->
                        ourHarm(it).isPresent()
                                && facts.isHealthy(it)
                                && isException(it)
                                && !(it.top() instanceof Clone));
    }

    /// The room is that of an instance which stays until another one has started, and the next plan starts the resource.
    private boolean startsAfterHandover(Loss loss) {
        boolean handsOver =
                facts.primitives().stream()
                        .anyMatch(it -> facts.isHealthy(it) && isInstanceStarted(it));
        return handsOver && startsInNextPlan(loss);
    }

    /// No host has said yet whether it runs, so others give way only in the next plan.
    private boolean startsAfterItsProbes(Loss loss) {
        return facts.of(loss.resource()).knownOn().isEmpty() && startsInNextPlan(loss);
    }

    /// No migration may delay that plan.
    private boolean startsInNextPlan(Loss loss) {
        if (loss.harm().isStop()
                || facts.primitives().stream()
                        .anyMatch(it -> !changes.all(it, Task.MIGRATE_TO).isEmpty())) return false;
        var next = Scheduler.schedule(Simulation.after(schedule), now, Policy.CONTINUITY);
        return !new PlannedChanges(next.graph()).all(loss.resource(), Task.START).isEmpty();
    }

    /// The restart after the recovery of a dependency counts last, as that of a service does.
    private Harm weighed(Primitive resource, Harm harm) {
        return harm == Harm.VM_RESTARTS && judge.hasLostDependency(resource)
                ? Harm.SERVICE_RESTARTS
                : harm;
    }

    /// A service moves or stops, because it must be with a VM that Pacemaker interrupts.
    private boolean sparesPartner(Loss loss, StockPlan stock) {
        return (loss.harm() == Harm.SERVICE_RESTARTS || loss.harm() == Harm.SERVICE_STOPS)
                && facts.constraints().colocations(loss.resource()).stream()
                        .filter(it -> it.score().isInfinity())
                        .flatMap(it -> it.partnerOf(loss.resource()).primitives().stream())
                        .anyMatch(it ->
                                facts.isHealthy(it)
                                        && ourHarm(it).isEmpty()
                                        && theirHarm(it, stock).isPresent());
    }

    /// We only restart it, and Pacemaker stops it.
    private boolean isSpared(Primitive resource, StockPlan stock) {
        return ourHarm(resource).equals(Optional.of(Harm.ofStop(resource, /* startsAgain= */ true)))
                && theirHarm(resource, stock)
                        .equals(Optional.of(Harm.ofStop(resource, /* startsAgain= */ false)));
    }

    /// Returns the promoted instances that the resource must run with, and that we keep where they are.
    private Stream<Primitive> keptPrimaries(Primitive resource) {
        return facts.constraints().thisWith(resource.top()).stream()
                .filter(it -> it.primaryRole() == Role.PROMOTED)
                .flatMap(it -> it.primary().primitives().stream())
                .filter(it -> facts.of(it).role() == Role.PROMOTED)
                .filter(it -> changes.all(it, Task.DEMOTE).isEmpty());
    }

    /// Its host shuts down, and Pacemaker makes room for it by restarting a VM of another host.
    private boolean needsRestartElsewhere(Primitive resource, StockPlan stock) {
        return isOnLeavingHost(resource)
                && facts.competesForRoom(resource)
                && facts.primitives().stream()
                        .anyMatch(it ->
                                !isOnLeavingHost(it)
                                        && ourHarm(it).isEmpty()
                                        && it.top().priority() >= resource.top().priority()
                                        && theirHarm(it, stock)
                                                .equals(Optional.of(Harm.VM_RESTARTS)));
    }

    private boolean isOnLeavingHost(Primitive resource) {
        return facts.home(resource)
                .filter(it -> facts.situation().of(it).shuttingDown())
                .isPresent();
    }

    private String describe(Loss loss) {
        return loss.harm().isStop()
                ? "stopped as "
                        + judge.necessity(loss.resource()).map(Necessity::name).orElse("needless")
                : "left down";
    }

    /// The greatest first.
    private List<Loss> losses(Function<Primitive, Optional<Harm>> harm) {
        return facts.primitives().stream()
                .filter(it -> !it.isFenceDevice() && !it.isConnection() && !facts.isNotWanted(it))
                .flatMap(it -> harm.apply(it).map(kind -> new Loss(it, kind)).stream())
                .sorted(Loss.BY_WEIGHT.reversed())
                .toList();
    }

    /// A start that only waits, for a probe or for a migration, is not a loss.
    private Optional<Harm> ourHarm(Primitive resource) {
        if (!facts.isHealthy(resource))
            return Optional.of(Harm.ofStayingDown(resource))
                    .filter(_ -> mayBeStarted(resource) && judge.place(resource).isEmpty());
        return judge.fate(resource) instanceof ResourceFate.Interrupted
                ? Optional.of(Harm.ofStop(resource, judge.place(resource).isPresent()))
                : Optional.empty();
    }

    private boolean mayBeStarted(Primitive resource) {
        var activity = facts.of(resource);
        return activity.managed()
                && !activity.blocked()
                && !activity.isLocationUncertain()
                && facts.situation().storageOutage(resource).isEmpty()
                && !judge.awaitsDependant(resource)
                && activity.active().stream()
                        .noneMatch(it ->
                                facts.situation().of(it).isBeingEvacuated()
                                        && changes.fencing(it).isEmpty());
    }

    private Optional<Harm> theirHarm(Primitive resource, StockPlan stock) {
        boolean starts =
                stock.includes(resource, Task.START) || stock.includes(resource, Task.MIGRATE_FROM);
        if (!facts.isHealthy(resource))
            return Optional.of(Harm.ofStayingDown(resource))
                    .filter(_ -> !starts && !(resource.top() instanceof Clone));
        // During a migration the two policies may stop it on different nodes.
        List<Node> ends =
                facts.isSentToDoomedNode(resource)
                        ? facts.situation().inventory().nodes()
                        : List.of(facts.home(resource).orElseThrow());
        return ends.stream().anyMatch(it -> stock.interrupts(resource, it))
                ? Optional.of(Harm.ofStop(resource, starts && !isInstanceStarted(resource)))
                : Optional.empty();
    }

    /// If both plans start an instance, that does not make up for one that only Pacemaker stops.
    private boolean isInstanceStarted(Primitive resource) {
        return !resource.isUnique()
                && resource.top().primitives().stream()
                        .anyMatch(it ->
                                it.baseId().equals(resource.baseId())
                                        && !changes.all(it, Task.START).isEmpty());
    }

    /// Pacemaker would have restarted it at the first failure. It sees none now, because probes have replaced the entries.
    private boolean givesWayToShutdown(Primitive resource) {
        return facts.home(resource)
                .filter(home -> facts.situation().of(home).shuttingDown())
                .filter(home -> facts.hasUsedUpItsMigrations(resource, home))
                .isPresent();
    }

    private boolean isException(Primitive resource) {
        if (resource.top() instanceof Clone || ImpactJudge.allowsInterruption(resource))
            return true;
        return facts.isHealthy(resource)
                && (judge.hasLostPartner(resource)
                        || judge.hasLostDependency(resource)
                        || judge.hasLostMinimum(resource)
                        || judge.followsLostMinimum(resource)
                        || judge.followsAllowedInterruption(resource, new HashSet<>())
                        || givesWayToShutdown(resource)
                        || facts.of(resource)
                                .change()
                                .doubt()
                                .filter(it -> !it.endsByItself())
                                .isPresent()
                        || judge.necessity(resource).filter(EXCEPTIONS::contains).isPresent());
    }
}
