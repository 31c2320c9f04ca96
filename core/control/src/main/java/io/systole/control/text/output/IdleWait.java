package io.systole.control.text.output;

import io.systole.cib.document.Element;
import io.systole.control.assessment.risk.Assessment;
import io.systole.control.assessment.risk.ClusterProblem;
import io.systole.control.assessment.risk.Protection;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.text.format.WaitingText;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.scheduler.placement.observe.UnconfirmedFailureState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Waits until a cluster is idle, for `systole wait`, and holds the result. Waiting changes nothing, so it needs no write access.
///
/// @param waitingFor what was still under way when the time was up, as a sentence
/// @param troubles   the problems of the idle cluster
/// @param protection the verdict on the idle cluster
/// @param atRest whether the cluster has become idle before the deadline. This is observed, not simulated as in
///     [Snapshot#atRest]
public record IdleWait(
        boolean atRest,
        Optional<String> waitingFor,
        List<ClusterProblem> troubles,
        Optional<Protection> protection) {
    /// How long the cluster must stay idle. An election, a clean-up or a changed node attribute reaches the CIB only after
    /// a moment.
    private static final Duration CONFIRMATION = Duration.ofSeconds(3);

    /// Polls the cluster until it has shown no activity for [#CONFIRMATION], and the DC confirms that it is idle.
    ///
    /// @param deadline when to give up. A cluster that looks idle by then still gets the time to confirm it
    /// @param isIdle asks the DC whether it is idle. For many seconds after a host is lost, a missing answer is the only sign of
    ///               the loss
    /// @param listener   receives a message about each activity that lasts
    public static IdleWait await(
            OperatedCluster cluster,
            Instant deadline,
            Predicate<NodeName> isIdle,
            Consumer<String> listener)
            throws InterruptedException {
        ClusterView view = cluster.view();
        Optional<String> activity = activity(view);
        Optional<String> lastReported = Optional.empty();
        Instant unchangedSince = cluster.now();
        while (true) {
            boolean hasLasted = cluster.now().isAfter(unchangedSince.plus(CONFIRMATION));
            // What is awaited is the activity in the CIB or, if there is none, the DC.
            Optional<String> awaited = activity;
            if (activity.isEmpty() && hasLasted) {
                NodeName dc = CibValues.dc(view.document()).orElseThrow();
                if (isIdle.test(dc)) {
                    // The answer may have taken long, so look at the cluster again.
                    view = cluster.view();
                    activity = activity(view);
                    if (activity.isEmpty()) break;
                }
                awaited = Optional.of("Waiting for the DC, %s, to be idle.".formatted(dc));
                unchangedSince = cluster.now();
            }
            if (awaited.isPresent() && !cluster.now().isBefore(deadline))
                return new IdleWait(/* atRest= */ false, awaited, List.of(), Optional.empty());
            if (hasLasted && !awaited.equals(lastReported)) {
                awaited.ifPresent(listener);
                lastReported = awaited;
            }
            cluster.pause();
            ClusterView next = cluster.view();
            Optional<String> nextActivity =
                    next.snapshot().equals(view.snapshot()) ? activity : activity(next);
            if (!nextActivity.equals(activity)) unchangedSince = cluster.now();
            view = next;
            activity = nextActivity;
        }
        var assessment = Assessment.of(view, cluster.cluster().leftoverDomains().orElse(List.of()));
        return new IdleWait(
                /* atRest= */ true,
                /* waitingFor= */ Optional.empty(),
                assessment.problems(),
                Optional.of(assessment.protection()));
    }

    /// Describes what the cluster is doing, or will do by itself. Empty if it is idle.
    private static Optional<String> activity(ClusterView view) {
        if (!CibValues.isAnyHostOnline(view.document()))
            return Optional.of("Waiting: " + HostState.NOT_JOINED + ".");
        if (isElecting(view.snapshot()))
            return Optional.of("Waiting for the hosts to elect a DC, and to join it.");
        // `WaitingText` describes the work under way. It has no text only for the probes that look
        // for a VM whose migration may still be copying.
        if (!view.isSettled() || !view.snapshot().observe().storageOutages().isEmpty())
            return WaitingText.of(view)
                    .or(() -> Optional.of("Waiting for the probes after a migration."));
        if (PendingChanges.hasUnfinishedRequests(view.document())
                && PendingChanges.due(view).isPresent())
            return Optional.of("Waiting for systoled on the DC to complete a request.");
        for (UnconfirmedFailureState alarm : view.snapshot().observe().unconfirmedFailures())
            if (alarm instanceof UnconfirmedFailureState.Open open)
                return Optional.of("Waiting: " + open.describe() + ".");
        List<PrimitiveState> states = view.snapshot().observe().primitives();
        for (PrimitiveState it : states)
            // Wait for a VM in doubt only if the cluster will resolve that without the operator.
            if (it.doubt()
                    .map(UncertainVm::endsByItself)
                    .orElse(it.migration().isInDoubt() && view.nextTry().isPresent()))
                return Optional.of(
                        "Waiting for the result of the migration of %s.".formatted(it.id()));
        return states.stream().flatMap(it -> retry(view.snapshot(), it).stream()).findFirst();
    }

    /// Returns whether the hosts are electing a DC, or joining it. Only the DC writes the status, so the CIB shows a lost DC as
    /// online until there is a new DC. Therefore Corosync's votes are checked, too.
    private static boolean isElecting(Snapshot cluster) {
        Element document = cluster.document();
        List<NodeName> online =
                cluster.clusterNodes().stream()
                        .filter(it -> CibValues.isOnline(document, it))
                        .toList();
        Predicate<NodeName> lacksVote =
                host -> cluster.votes().filter(votes -> !votes.has(host)).isPresent();
        return CibValues.dc(document).filter(online::contains).isEmpty()
                || online.stream()
                        .anyMatch(it -> !CibValues.hasJoined(document, it) || lacksVote.test(it));
    }

    /// Describes the next attempt at a failed migration, if there will be one. A migration is repeated after its backoff only if
    /// the scheduler still wants the move. After `migration-attempts` failures the VM counts as held, and nothing is awaited.
    private static Optional<String> retry(Snapshot cluster, PrimitiveState vm) {
        // Schedule for the second after each backoff, to see whether the VM would migrate then.
        return vm.failedMigrations().stream()
                .map(PrimitiveState.FailedMigration::nextTry)
                .filter(at -> !vm.hasUsedUpAttempts() && at.isAfter(cluster.now()))
                .sorted(Comparator.naturalOrder())
                .filter(at ->
                        new Snapshot(
                                        cluster.document(),
                                        at.plusSeconds(1),
                                        cluster.choice(),
                                        cluster.reports())
                                .schedule().impact().live().stream()
                                        .anyMatch(it -> it.resource().equals(vm.id())))
                .findFirst()
                .map(at ->
                        "Waiting for the next attempt to migrate %s, at %s."
                                .formatted(vm.id(), at));
    }
}
