package io.systole.simulator.remedy;

import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.simulator.forecast.Forecast;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Decides whether a step may be advised as a [Fix]. A step is one remedy, or the same change for several resources. The filter
/// compares the forecasts with and without the step, so it judges results, not kinds of remedies. [FixSearch] also ensures that no
/// part of the step is redundant, and that the step is the mildest.
final class RemedyFilter {
    /// The only implementation of [Fix].
    static final class Passed implements Fix {
        private final Goal goal;
        private final List<Remedy> remedies;
        private final Consequences consequences;

        private Passed(Goal goal, List<Remedy> remedies, Consequences consequences) {
            this.goal = goal;
            this.remedies = List.copyOf(remedies);
            this.consequences = consequences;
        }

        @Override
        public Goal goal() {
            return goal;
        }

        @Override
        public List<Remedy> remedies() {
            return remedies;
        }

        @Override
        public Consequences consequences() {
            return consequences;
        }
    }

    private final RemedySimulator present;
    private final RemedySimulator whatIf;
    private final UnaryOperator<Forecast> event;

    /// @param present the cluster to which the advice is applied
    /// @param whatIf  the cluster that the query is about, such as one with a host lost; often the same as `present`
    /// @param event   makes the what-if from a forecast of the present
    RemedyFilter(RemedySimulator present, RemedySimulator whatIf, UnaryOperator<Forecast> event) {
        this.event = event;
        this.present = present;
        this.whatIf = whatIf;
    }

    /// Returns the filter for a what-if that follows this filter's.
    RemedyFilter forWhatIf(RemedySimulator other, UnaryOperator<Forecast> next) {
        return new RemedyFilter(whatIf, other, next);
    }

    /// The step is taken before the event. If the cluster then changes, as by a start that takes the new room, the event meets another state.
    boolean reaches(Goal goal, List<Remedy> step) {
        return whatIf.reaches(goal, step)
                && (present == whatIf
                        || present.changes(step).isEmpty()
                        || goal.isMet(event.apply(present.of(step).afterwards())));
    }

    /// Returns the step as a fix if it reaches the goal, breaks no constraint, fences no host, and makes no later drain
    /// worse. `docs/reference/answers.md` lists these rules.
    Optional<Fix> pass(Goal goal, List<Remedy> step) {
        if (!isOneStep(step) || !reaches(goal, step)) return Optional.empty();
        for (RemedySimulator cluster : List.of(whatIf, present))
            if (breaksConstraint(cluster, step)
                    || fences(cluster, step)
                    || StorageGuard.rejects(cluster, step)) return Optional.empty();
        var result = goal.outcomes(whatIf.of(step));
        if (endsRecovery(step) || onlyStallsDrain(goal, step)) return Optional.empty();
        // A step that only drains or returns hosts, or cleans up fence devices is taken as
        // harmless for drains. A new tie to storage is worth a worse drain. For any other step the
        // drains are simulated.
        boolean mayWorsenDrains =
                !step.stream()
                        .allMatch(it ->
                                it.switchesHost()
                                        || cleansFenceDevice(it)
                                        || it.change() instanceof Change.NewConstraint);
        // With `mayHold`, a step that sets `on-drain=stay` may block a drain that would otherwise
        // leave the resource down.
        var drains =
                mayWorsenDrains
                        ? present.drains()
                                .judge(
                                        present.of(step),
                                        /* likely= */ hostsOf(result, step),
                                        /* mayHold= */ step.getFirst().holds())
                        : new DrainGuard.Verdict(/* isWorse= */ false, /* untriedHosts= */ 0);
        return drains.isWorse()
                ? Optional.empty()
                : Optional.of(
                        new Passed(goal, step, consequences(step, result, drains.untriedHosts())));
    }

    /// Whether the step makes recovery depend on a quorum that ends with the loss of a host.
    private boolean endsRecovery(List<Remedy> step) {
        return !present.original().surroundings().quorumOutlastsLoss()
                && ignoresQuorum(present.original().first())
                && !ignoresQuorum(present.of(step).first());
    }

    private static boolean ignoresQuorum(Schedule plan) {
        return !new ConfiguredIds(plan).resetsWithoutQuorum()
                && plan.explanation()
                        .observation()
                        .option("no-quorum-policy")
                        .filter("ignore"::equalsIgnoreCase)
                        .isPresent();
    }

    /// Whether a resource is spared only because it no longer leaves its drained host.
    private boolean onlyStallsDrain(Goal goal, List<Remedy> step) {
        Explanation plan = whatIf.of(step).last().explanation();
        return goal.avoidsInterruption()
                && !step.getFirst().holds()
                && goal.outcomes(plan).stream()
                        .anyMatch(it -> it.after().stream().anyMatch(plan::isDrained));
    }

    private boolean cleansFenceDevice(Remedy remedy) {
        return remedy.change() instanceof Change.CleanUp it
                && present.original().start().cib().resources().isFenceDevice(it.resource());
    }

    /// Whether the remedies are the same change for several resources, or are all carried out by the same command.
    private static boolean isOneStep(List<Remedy> step) {
        return step.stream().map(Remedy::step).distinct().count() == 1
                || step.stream().map(Remedy::commands).distinct().count() == 1;
    }

    private boolean breaksConstraint(RemedySimulator cluster, List<Remedy> step) {
        return new ConstraintGuard(
                        new ConfiguredIds(cluster.original().first()),
                        cluster.effects(),
                        step,
                        /* isAskedAbout= */ cluster == whatIf)
                .rejects(cluster.of(step).last().explanation().constraintEffects());
    }

    /// Whether the step causes a fencing that is not allowed. A repair by hand, such as restoring the quorum, may cause a
    /// fencing, because the repair only lets the cluster do what was already due.
    private static boolean fences(RemedySimulator cluster, List<Remedy> step) {
        return !step.stream().allMatch(Remedy::isRepair) && !cluster.fenced(step).isEmpty();
    }

    /// Returns the hosts that run the resources which the step concerns. Their drains are the most likely to get worse, and are
    /// simulated first, because the number of simulations is limited.
    private List<NodeName> hostsOf(List<Outcome> result, List<Remedy> step) {
        Explanation plan = present.of(step).last().explanation();
        var changed =
                step.stream()
                        .flatMap(it ->
                                it.change() instanceof Change.Meta meta
                                        ? Stream.of(meta.resource())
                                        : Stream.empty());
        return Stream.concat(changed, result.stream().map(Outcome::name))
                .distinct()
                .flatMap(it -> plan.outcomes(it).stream())
                .flatMap(it -> it.after().stream())
                .toList();
    }

    /// Collects what the step does: the `result` for the goal's resources, what it interrupts now, what it interrupts only
    /// in the what-if, and its other changes.
    ///
    /// @param untriedHosts the number of hosts whose drain was not simulated
    private Consequences consequences(List<Remedy> step, List<Outcome> result, int untriedHosts) {
        List<Outcome> interrupted = present.interrupted(step);
        var names = interrupted.stream().map(Outcome::name).toList();
        var interruptedInWhatIf =
                whatIf.interrupted(step).stream().filter(it -> !names.contains(it.name())).toList();
        var otherChanges =
                whatIf.changes(step).stream()
                        .filter(it ->
                                !result.contains(it)
                                        && !interrupted.contains(it)
                                        && !interruptedInWhatIf.contains(it))
                        .toList();
        return new Consequences(
                result,
                otherChanges,
                interrupted,
                atOnce(step, result, interrupted),
                interruptedInWhatIf,
                untriedHosts);
    }

    /// Returns the changes of the present cluster that interrupt nothing, and that the step does not obviously ask for.
    private List<Outcome> atOnce(
            List<Remedy> step, List<Outcome> result, List<Outcome> interrupted) {
        if (step.stream().allMatch(Remedy::switchesHost)) return List.of();
        Explanation plan = present.of(step).last().explanation();
        var intended =
                step.stream()
                        .flatMap(it -> it.activated().stream())
                        .flatMap(it -> plan.outcomes(it).stream())
                        .map(Outcome::name)
                        .toList();
        return present.changes(step).stream()
                .filter(it -> !interrupted.contains(it) && !intended.contains(it.name()))
                .filter(it -> present != whatIf || !result.contains(it))
                .toList();
    }
}
