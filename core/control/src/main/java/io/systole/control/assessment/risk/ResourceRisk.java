package io.systole.control.assessment.risk;

import static io.systole.control.assessment.risk.Description.askWhy;
import static io.systole.control.assessment.risk.Description.subject;

import io.systole.control.assessment.status.HostStatus;
import io.systole.control.assessment.status.NextStep;
import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.assessment.status.PlacedResource.State;
import io.systole.model.InstanceName;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.migrationhistory.BlockedMigration;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.scheduler.result.explain.Reason;
import io.systole.scheduler.result.explain.Why;
import io.systole.simulator.remedy.AdvisedAnswer;
import io.systole.simulator.remedy.Advisor;
import io.systole.simulator.remedy.Fix;
import io.systole.simulator.remedy.Goal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A resource that does not run as it should.
sealed interface ResourceRisk extends Risk {

    record InDoubt(UncertainVm doubt) implements ResourceRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.observed().primitives().stream()
                    .flatMap(it -> it.doubt().stream())
                    .map(InDoubt::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    doubt.resource() + " is in doubt: " + doubt.because(), doubt.advice());
        }

        @Override
        public Stream<ClusterProblem> problems(AssessedCluster cluster) {
            return ClusterProblem.inDoubt(doubt.resource(), doubt.describe());
        }

        @Override
        public boolean isImplied(AssessedCluster cluster) {
            return cluster.observed().strays().stream()
                    .anyMatch(it -> it.resource().equals(doubt.resource()));
        }
    }

    record Blocked(String vm, BlockedMigration migration) implements ResourceRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.observed().primitives().stream()
                    .flatMap(vm ->
                            vm.blockedMigration().map(it -> new Blocked(vm.id(), it)).stream());
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    vm + " is blocked: " + migration.because(),
                    "Check on both hosts where it runs and repair the cause, then:",
                    NextStep.checked(() -> cluster.snapshot().cleanUp(List.of(vm))));
        }

        @Override
        public Stream<ClusterProblem> problems(AssessedCluster cluster) {
            return ClusterProblem.inDoubt(vm, vm + " is in doubt: " + migration.because() + ".");
        }
    }

    /// VMs or services that are interrupted, or about to be. If the plan leaves them down, `doctor` names the cause and a fix.
    sealed interface Interrupted extends ResourceRisk {
        List<String> resources();

        @Override
        Description summarize(AssessedCluster cluster);

        @Override
        default Description describe(AssessedCluster cluster) {
            List<String> down =
                    downAfterPlan(cluster)
                            .map(Outcome::resource)
                            .filter(resources()::contains)
                            .toList();
            return down.isEmpty() ? summarize(cluster) : stayingDown(cluster, down);
        }

        @Override
        default Stream<ClusterProblem> problems(AssessedCluster cluster) {
            return ClusterProblem.ofStates(cluster, resources());
        }

        @Override
        default boolean isImplied(AssessedCluster cluster) {
            return !cluster.canRecover();
        }
    }

    record Failed(List<String> resources) implements Interrupted {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(cluster.services(it -> it.state() == State.FAILED), Failed::new);
        }

        @Override
        public Description summarize(AssessedCluster cluster) {
            return new Description(
                    subject(resources, "has", "have") + " failed", askWhy(resources));
        }
    }

    record Down(List<String> resources) implements Interrupted {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(notRunning(cluster, it -> it.waitsFor().isEmpty()), Down::new);
        }

        @Override
        public Description summarize(AssessedCluster cluster) {
            return new Description(
                    subject(resources, "does", "do")
                            + " not run"
                            + (cluster.view().isSettled() ? "" : ", and changes are under way"),
                    askWhy(resources));
        }
    }

    /// Resources that are down only because an operator has stopped what they need.
    record DependencyStopped(List<String> resources) implements Interrupted {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(
                    notRunning(cluster, it -> it.waitsFor().isPresent()), DependencyStopped::new);
        }

        @Override
        public Description summarize(AssessedCluster cluster) {
            var stopped =
                    cluster.services().flatMap(it -> it.waitsFor().stream()).distinct().toList();
            String what =
                    "%s not run, because %s stopped on request"
                            .formatted(
                                    subject(resources, "does", "do"),
                                    subject(stopped, "is", "are"));
            NextStep start =
                    cluster.checked(it -> it.meta(stopped.getFirst(), "target-role", "Started"));
            return new Description(what, "To start " + stopped.getFirst() + ":", start).brief();
        }
    }

    /// Resources that the plan leaves down, and that no other rule finds.
    record WillStop(List<String> resources) implements Interrupted {
        static Stream<Risk> find(AssessedCluster cluster) {
            if (cluster.view().isSettled()) return Stream.empty();
            // This saves a run of the scheduler: what runs even after a loss is not about to stop.
            if (!cluster.losses().survived().isEmpty()
                    && cluster.services()
                            .allMatch(it -> !it.hosts().isEmpty() || it.state() == State.DISABLED))
                return Stream.empty();
            var others = new HashSet<>(cluster.services(it -> it.state() != State.FAILED));
            notRunning(cluster, _ -> true).forEach(others::remove);
            return Risk.ifAny(
                    downAfterPlan(cluster).map(Outcome::resource).filter(others::contains).toList(),
                    WillStop::new);
        }

        @Override
        public Description summarize(AssessedCluster cluster) {
            return new Description(
                    NameList.and(resources) + " should run, but will be down", askWhy(resources));
        }
    }

    /// In an idle cluster: a clone that is down, wholly or on one host, or a service whose state is unknown. A fence device
    /// that is stopped can still fence.
    record NotRunning(ClusterProblem problem) implements ResourceRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return cluster.resources().stream()
                    .filter(_ -> cluster.view().isSettled())
                    .flatMap(it ->
                            switch (it.kind()) {
                                case FENCE_DEVICE -> Stream.empty();
                                case CLONE ->
                                        it.state() == State.RUNNING
                                                ? failedInstances(cluster, it)
                                                : ClusterProblem.ofState(it);
                                case VM, SERVICE ->
                                        it.state() == State.UNKNOWN || it.state() == State.MIGRATING
                                                ? ClusterProblem.ofState(it)
                                                : Stream.empty();
                            })
                    .map(NotRunning::new);
        }

        private static Stream<ClusterProblem> failedInstances(
                AssessedCluster cluster, PlacedResource clone) {
            return cluster.view().parts(clone.id()).stream()
                    .flatMap(it -> it.failures().stream())
                    .map(PrimitiveState.Failure::node)
                    .distinct()
                    .filter(it -> !clone.hosts().contains(it))
                    .filter(cluster.hostsIn(HostStatus.State.ACTIVE)::contains)
                    .map(it ->
                            ClusterProblem.down(
                                    clone.id(), "is down on " + it + " after a failure"));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(problem.sentence(), "The cluster does nothing more about it.");
        }

        @Override
        public Stream<ClusterProblem> problems(AssessedCluster cluster) {
            return Stream.of(problem);
        }

        @Override
        public boolean isImplied(AssessedCluster cluster) {
            return !cluster.canRecover() || !cluster.view().uncertainVms(problem.name()).isEmpty();
        }
    }

    /// A resource that keeps a drained host from being empty, or that the scheduler holds on a host for another reason.
    record Held(String resource, NodeName host, String because) implements ResourceRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            var held = new ArrayList<Held>();
            for (HostStatus host : cluster.hosts())
                for (var it : host.drain().map(HostStatus.DrainStatus::blockers).orElse(List.of()))
                    held.add(new Held(it.resource(), host.name(), it.reason()));
            if (cluster.view().isSettled())
                cluster.view().stays().stream()
                        .map(AdvisedAnswer::answer)
                        .forEach(it -> held.add(new Held(it.resource(), it.node(), it.because())));
            return Risk.alike(held.stream(), it -> List.of(InstanceName.base(it.resource), it.host))
                    .map(List::getFirst);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "%s is held on %s: %s.".formatted(resource, host, because),
                    askWhy(List.of(InstanceName.base(resource))));
        }

        @Override
        public Stream<ClusterProblem> problems(AssessedCluster cluster) {
            return Stream.of(
                    new ClusterProblem(
                            ClusterProblem.Kind.HELD, resource, describe(cluster).what()));
        }
    }

    /// A drain stops the resources that can't migrate, and starts them elsewhere. So until it has ended, none counts as down.
    private static List<String> notRunning(
            AssessedCluster cluster, Predicate<PlacedResource> which) {
        if (!cluster.view().isSettled() && !cluster.drained().isEmpty()) return List.of();
        var states = EnumSet.of(State.DOWN, State.STARTING, State.STOPPING);
        return cluster.services(it -> states.contains(it.state()) && which.test(it));
    }

    /// Returns the outcomes of the resources that should run, but don't after the plan.
    static Stream<Outcome> downAfterPlan(AssessedCluster cluster) {
        Set<String> wanted =
                cluster.observed().primitives().stream()
                        .filter(it -> !it.disabled() && it.managed())
                        .map(PrimitiveState::id)
                        .collect(Collectors.toSet());
        return cluster.plan().outcomes().stream()
                .filter(it -> it.after().isEmpty() && wanted.contains(it.resource()));
    }

    private static Description stayingDown(AssessedCluster cluster, List<String> down) {
        Advisor advisor = cluster.advisor();
        Why why = cluster.plan().why(down.getFirst()).getFirst();
        Function<String, Goal> runs = it -> new Goal.Runs(it, /* copies= */ 1);
        // A fix for all must not be more drastic than that for the first.
        Optional<Fix> fix =
                advisor.advised(why)
                        .fix()
                        .map(first ->
                                advisor.fix(new Goal.All(down.stream().map(runs).toList()))
                                        .filter(it -> it.harm() == first.harm())
                                        .orElse(first));
        String text = "Cause: " + Cause.inBrief(why.causes().stream().limit(1).toList()) + ".";
        if (fix.isPresent()) {
            var left =
                    down.stream()
                            .filter(it -> !advisor.reaches(fix.get(), runs.apply(it)))
                            .toList();
            text += " Fix: " + fix.get().text() + ".";
            if (!left.isEmpty())
                text +=
                        " That does not start %s: see `systole why %s`."
                                .formatted(NameList.and(left), left.getFirst());
        }
        if (Cause.reasons(why.causes()).stream()
                .anyMatch(it ->
                        it instanceof Reason.TooManyFailures failed
                                && cluster.meta(failed.resource(), "failure-timeout").isEmpty()))
            text += " With a failure-timeout, the cluster would try again by itself.";
        String fate = down.size() == 1 ? "stays down" : "stay down";
        if (!why.outcome().before().isEmpty()) fate = "will be stopped";
        return new Description(
                NameList.and(down) + " should run, but " + fate, text, NextStep.of(fix));
    }
}
