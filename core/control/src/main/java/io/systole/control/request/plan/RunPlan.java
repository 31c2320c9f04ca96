package io.systole.control.request.plan;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.RunOptions;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.ChangePlan.OverriddenPin;
import io.systole.control.request.change.ChangePlan.Verdict;
import io.systole.control.request.change.DrainHosts;
import io.systole.control.request.change.Request;
import io.systole.control.request.change.RequestRefusal;
import io.systole.control.request.change.UndrainHosts;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The plan of a maintenance run. Each host's turn is a drain, and a refill that moves its resources back. A turn is planned from
/// the simulated state after the previous turn.
///
/// @param isForced the operator overrides the prechecks for the run's drains
public record RunPlan(List<Turn> turns, boolean isForced) {
    public record Turn(NodeName host, ChangePlan drain, ChangePlan refill) {
        public Stream<String> interrupted() {
            return Stream.of(drain, refill)
                    .flatMap(it -> it.outages().stream())
                    .map(Outage::resource);
        }
    }

    /// Plans a new run.
    public static RunPlan of(Snapshot cluster, List<NodeName> hosts, boolean isForced) {
        var turns = new ArrayList<Turn>();
        // Each turn waits for the resyncs.
        Snapshot state = cluster.afterRunningWork().afterResyncs();
        for (NodeName host : hosts) {
            if (!turns.isEmpty())
                state = afterTurn(turns.getLast().refill(), turns.getLast().host(), hosts);
            ChangePlan drain =
                    ChangePlan.of(
                            state, Request.drain(host), /* reason= */ Optional.empty(), isForced);
            turns.add(new Turn(host, drain, refill(drain.atRest(), host)));
        }
        return new RunPlan(List.copyOf(turns), isForced);
    }

    /// Plans the hosts whose turn has not begun. The current host is assumed to come back.
    public static RunPlan ofRest(Snapshot cluster) {
        Optional<NodeName> current = MaintenanceRun.current(cluster.document());
        var hosts = new ArrayList<>(MaintenanceRun.remaining(cluster.document()));
        current.ifPresent(hosts::remove);
        boolean isForced = RunOptions.isForced(cluster.document());
        if (hosts.isEmpty()) return new RunPlan(List.of(), isForced);
        if (current.isEmpty()) return of(cluster.afterRunningWork().atRest(), hosts, isForced);
        NodeName host = current.get();
        Snapshot back =
                CibValues.isOnline(cluster.document(), host) ? cluster : cluster.withJoined(host);
        return of(
                afterTurn(refill(back.afterRunningWork().atRest(), host), host, hosts),
                hosts,
                isForced);
    }

    /// Plans the undrain of a host, from the state in which its drain is complete.
    private static ChangePlan refill(Snapshot drained, NodeName host) {
        return ChangePlan.of(drained, new UndrainHosts(List.of(host), /* isAlone= */ false));
    }

    /// Returns the simulated state after a host's turn.
    private static Snapshot afterTurn(ChangePlan refill, NodeName host, List<NodeName> hosts) {
        Snapshot refilled = refill.atRest();
        Element done = MaintenanceRun.withDone(refilled.document(), hosts, host);
        return refilled.with(Drain.endWithoutReturn(done, host)).afterResyncs().atRest();
    }

    public Verdict verdict() {
        return turns.stream()
                .flatMap(it -> Stream.of(it.drain().verdict(), it.refill().verdict()))
                .max(Comparator.naturalOrder())
                .orElse(Verdict.NOTHING);
    }

    /// Returns why the run would get stuck at a host: it can't be emptied, fails a precheck, or can't be shut down safely.
    public Optional<RequestRefusal> obstacle() {
        return turns.stream()
                .flatMap(it -> obstacle(it.drain(), Request.drain(it.host())).stream())
                .findFirst();
    }

    private Optional<RequestRefusal> obstacle(ChangePlan plan, DrainHosts drain) {
        return drain.obstacles(plan)
                .map(it -> plan.withDefects(it, drain))
                .or(() -> plan.precheckRefusal().filter(_ -> !isForced).flatMap(RequestRefusal::of))
                .or(() -> drain.neededHosts(plan).findFirst());
    }

    // ---- Consent.

    /// Returns the resources that would be interrupted without the operator's consent, which is recorded in the CIB `run`.
    public List<String> interrupted(Element run) {
        return turns.stream()
                .flatMap(turn ->
                        turn.interrupted()
                                .filter(it -> !isAccepted(run, turn, InstanceName.base(it))))
                .distinct()
                .toList();
    }

    /// Returns the pins that would be overridden without the operator's consent, which is recorded in the CIB `run`.
    public List<OverriddenPin> overriddenPins(Element run) {
        return turns.stream()
                .flatMap(turn ->
                        turn.drain().overriddenPins().stream()
                                .filter(it -> !isAccepted(run, turn, consentKey(it))))
                .toList();
    }

    private static boolean isAccepted(Element run, Turn turn, String name) {
        return RunOptions.accepted(run, turn.host()).contains(name);
    }

    private static String consentKey(OverriddenPin pin) {
        return "pin:" + pin.resource();
    }

    /// Records the operator's consent to this plan in the CIB.
    public Element acceptedIn(Element run) {
        Element changed = isForced ? RunOptions.forced(run) : run;
        for (Turn turn : turns) {
            var names =
                    Stream.concat(
                            turn.interrupted().map(InstanceName::base),
                            turn.drain().overriddenPins().stream().map(RunPlan::consentKey));
            changed = RunOptions.accepting(changed, turn.host(), names.toList());
        }
        return changed;
    }
}
