package io.systole.control.request.execution;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.LiveReturn;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.MaintenanceRun.State;
import io.systole.control.cluster.workflow.RunOptions;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.plan.RunPlan;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// Starts and controls a maintenance run. Each method returns the reason if the request was refused.
public final class MaintenanceRequests {
    public static final String NO_RUN = "No maintenance run is in progress.";

    private final OperatedCluster cluster;

    private final Optional<String> reason;

    /// The CIB that the operator has seen. So create an instance for each request, before planning it.
    private final Element seen;

    /// @param reason the operator's reason for the request. It is recorded for each host until that host's turn in the run is
    ///               over
    public MaintenanceRequests(OperatedCluster cluster, Optional<String> reason) {
        this.cluster = cluster;
        this.reason = reason;
        seen = cluster.document();
    }

    /// Starts a run that drains these hosts in turn, and refills each after the work on it. All interruptions are accepted.
    ///
    /// @param isForced whether VMs may migrate even to hosts that have reported a defect
    public Optional<String> run(List<NodeName> hosts, boolean isForced) {
        return run(hosts, document -> isForced ? RunOptions.forced(document) : document);
    }

    /// Starts a run that pauses before any interruption that is not in the accepted plan.
    public Optional<String> run(RunPlan accepted, RunOptions options) {
        return run(
                accepted.turns().stream().map(RunPlan.Turn::host).toList(),
                document -> withPlanAndOptions(document, accepted, options));
    }

    private Optional<String> run(List<NodeName> hosts, UnaryOperator<Element> withOptions) {
        return objection()
                .or(() ->
                        change(
                                hasSame(MaintenanceRun::remaining),
                                it ->
                                        withReasonOnHosts(
                                                withOptions.apply(MaintenanceRun.begin(it, hosts)),
                                                hosts)));
    }

    /// Returns why no run can begin; empty if one can.
    public Optional<String> objection() {
        return MaintenanceRun.current(cluster.document())
                .map(_ -> "Another maintenance run is under way.");
    }

    /// Records the accepted plan and the options of the run in the CIB.
    private Element withPlanAndOptions(Element run, RunPlan accepted, RunOptions options) {
        return options.in(accepted.acceptedIn(run), cluster.cluster().reports().prechecks());
    }

    /// Records the operator's reason for each of the hosts.
    private Element withReasonOnHosts(Element document, List<NodeName> hosts) {
        Element changed = document;
        if (reason.isPresent())
            for (NodeName host : hosts) changed = Drain.withReason(changed, host, reason.get());
        return changed;
    }

    /// What an operator may do to a run in progress.
    public enum Action {
        PAUSE,
        /// Leaves out the current host.
        SKIP,
        /// Leaves out all remaining hosts.
        ABORT;

        private Element applyTo(Snapshot cluster) {
            Element document = cluster.document();
            return switch (this) {
                case PAUSE -> MaintenanceRun.paused(document);
                // The skipped host gets back only the resources that can return without an outage.
                case SKIP ->
                        LiveReturn.only(cluster, MaintenanceRun.skipped(document, cluster.now()));
                case ABORT -> MaintenanceRun.aborted(document);
            };
        }
    }

    /// Applies the action to the run in progress.
    public Optional<String> make(Action action) {
        // If the run has gone on meanwhile, `skip` would leave out another host.
        return changeRun(
                action == Action.SKIP ? hasSame(MaintenanceRun::current) : _ -> true,
                document -> action.applyTo(cluster.snapshot().with(document)));
    }

    /// Returns what the action would do, ignoring the later hosts of the run.
    public ChangePlan plan(Action action) {
        Snapshot now = cluster.snapshot();
        return ChangePlan.of(
                now,
                /* requests= */ List.of(),
                action.applyTo(now),
                /* lost= */ List.of(),
                /* failingMigrations= */ List.of());
    }

    /// Resumes the run. This is refused if the run waits for the operator's consent to an interruption.
    public Optional<String> resume() {
        return RunOptions.missingConsent(cluster.document())
                .or(() -> changeRun(hasSamePause(), MaintenanceRun::resumed));
    }

    /// Resumes the run, and records the operator's consent to this plan for its remaining hosts.
    public Optional<String> resume(RunPlan accepted, RunOptions options) {
        return changeRun(
                hasSamePause(),
                document ->
                        withPlanAndOptions(MaintenanceRun.resumed(document), accepted, options));
    }

    /// `resume` must not end a pause that the operator has not seen.
    private Predicate<Element> hasSamePause() {
        return hasSame(it -> MaintenanceRun.of(it).containsValue(State.PAUSED))
                .and(hasSame(RunOptions::pausedFor))
                .and(hasSame(RunOptions::missingConsent));
    }

    /// Returns a test whether a CIB agrees with [#seen] in this property.
    private Predicate<Element> hasSame(Function<Element, Object> property) {
        return document -> property.apply(document).equals(property.apply(seen));
    }

    private Optional<String> changeRun(Predicate<Element> isValid, UnaryOperator<Element> request) {
        return MaintenanceRun.of(cluster.document()).isEmpty()
                ? Optional.of(NO_RUN)
                : change(
                        isValid,
                        it -> withReasonOnHosts(request.apply(it), MaintenanceRun.remaining(it)));
    }

    private Optional<String> change(Predicate<Element> isValid, UnaryOperator<Element> request) {
        return cluster.changeWhile(isValid, request)
                .refusal()
                .map("Refused: %s. See: systole maintenance status"::formatted);
    }
}
