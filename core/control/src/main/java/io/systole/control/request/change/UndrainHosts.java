package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.LiveReturn;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The request of `systole undrain`, which puts hosts back in service.
///
/// @param isAlone `--stay`: the resources that the drain has moved away don't come back
public record UndrainHosts(List<NodeName> hosts, boolean isAlone) implements Request {
    /// Only ends the drains. Unlike [#in(Snapshot)], it does not check which resources can return without an interruption.
    @Override
    public Element in(Element document, Instant now) {
        return withDrainsEnded(
                new Snapshot(document, now, named -> named.orElse(Policy.PACEMAKER)));
    }

    /// Returns the CIB with the drains ended. For the current host of a maintenance run, this also ends the host's turn.
    private Element withDrainsEnded(Snapshot cluster) {
        Element changed = cluster.document();
        for (NodeName host : hosts) {
            if (!Drain.isOn(changed, host)) continue;
            boolean isCurrent = MaintenanceRun.current(changed).equals(Optional.of(host));
            if (isCurrent) changed = MaintenanceRun.undrained(cluster.with(changed), host);
            else if (isAlone) changed = Drain.endWithoutReturn(changed, host);
            else changed = Drain.end(changed, host, cluster.now());
        }
        return changed;
    }

    @Override
    public Element withReason(Element document, String why) {
        return DrainHosts.withReason(document, hosts, why);
    }

    @Override
    public Optional<String> objection(Element document) {
        return hosts.stream().noneMatch(host -> Drain.isOn(document, host))
                ? Optional.of(
                        DrainHosts.names(hosts, ", ")
                                + (hosts.size() == 1 ? " is" : " are")
                                + " not being drained.")
                : Optional.empty();
    }

    @Override
    public List<MigrationProblem> defects(ChangePlan plan) {
        // The resources that ran on a host before its drain are those that move back.
        var defects = new ArrayList<MigrationProblem>();
        for (NodeName host : hosts)
            for (String resource : Drain.ran(plan.before().document(), host))
                defects.addAll(plan.defectsOfMove(resource, host));
        return defects;
    }

    /// Ends the drains, and moves back only the resources that can return without an interruption.
    @Override
    public Element in(Snapshot cluster) {
        return LiveReturn.only(cluster, withDrainsEnded(cluster));
    }

    @Override
    public List<String> notes(ChangePlan plan) {
        var notes = new ArrayList<String>();
        MaintenanceRun.current(plan.before().document())
                .filter(it ->
                        MaintenanceRun.of(plan.changed()).get(it) == MaintenanceRun.State.SKIPPED)
                .map("The maintenance run skips %s: the work on it is not finished."::formatted)
                .ifPresent(notes::add);
        List<String> attracted =
                plan.impact().live().stream()
                        .filter(it -> hosts.contains(it.to()))
                        .map(it -> it.resource())
                        .toList();
        if (isAlone && !attracted.isEmpty())
            notes.add(
                    "--stay can't keep %s away: the scheduler's preference outweighs the resource-stickiness. Afterwards `systole why %s` names that preference."
                            .formatted(NameList.and(attracted), attracted.getFirst()));
        return notes;
    }

    /// Waits until the hosts have joined, because no resource can be moved back before that.
    @Override
    public Progress ready(ClusterView view) {
        var missing =
                hosts.stream().filter(host -> !CibValues.hasJoined(view.document(), host)).toList();
        return missing.isEmpty()
                ? new Progress.Done("")
                : new Progress.UnderWay(
                        "%s: not in the cluster yet. Switch it on, and start Pacemaker there."
                                .formatted(DrainHosts.names(missing, ", ")));
    }

    @Override
    public Progress progress(ClusterView view) {
        if (ready(view) instanceof Progress.UnderWay waiting) return waiting;
        // A VM that should return, but is in doubt, blocks the request until an operator acts.
        for (NodeName host : hosts)
            if (view.isSettled() && view.host(host) instanceof HostState.Refilling(var missing))
                for (String resource : missing)
                    for (UncertainVm doubt : view.uncertainVms(resource))
                        if (!doubt.endsByItself())
                            return new Progress.Blocked(
                                    "%s is back in service. %s".formatted(host, doubt.describe()));
        boolean isOver =
                hosts.stream()
                        .allMatch(host ->
                                view.host(host) instanceof HostState.Active
                                        && view.isSettled(host));
        if (!isOver)
            return new Progress.UnderWay(
                    hosts.stream()
                            .flatMap(it -> view.snapshot().awaitedCopyOn(it).stream())
                            .findFirst()
                            .map(it -> it.describeWait("refill"))
                            .orElse(""));
        return new Progress.Done(
                hosts.stream()
                        .map(host -> readyMessage(view.document(), host))
                        .collect(Collectors.joining("\n")));
    }

    private static String readyMessage(Element document, NodeName host) {
        var there =
                NameLookup.movable(document).stream()
                        .filter(Drain.movableOn(document, host)::contains)
                        .toList();
        return there.isEmpty()
                ? host + " is ready, and empty."
                : host + " is ready, and runs " + String.join(", ", there) + ".";
    }

    @Override
    public String command() {
        return "systole undrain " + DrainHosts.names(hosts, " ") + (isAlone ? " --stay" : "");
    }

    @Override
    public String continuationMessage() {
        return isAlone
                ? "The hosts return to service. `systole status` shows them."
                : "The VMs continue to move back. `systole status` shows the progress.";
    }
}
