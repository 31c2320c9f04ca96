package io.systole.control.request.change;

import io.systole.cib.config.RemoteNodes;
import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.HostReport;
import io.systole.control.cluster.report.ServiceReport;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.AutomaticRestarts;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.control.cluster.workflow.ServiceCheck;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The request of `systole check`, which sets or removes the [CheckSettings] of a VM.
///
/// @param check the new check; empty to remove the present one
public record CheckService(String resource, Optional<CheckSettings> check)
        implements ResourceRequest {

    /// Makes the change without a given snapshot. It needs one only to read the VM's effective settings, not for a plan.
    @Override
    public Element in(Element document, Instant now) {
        return in(new Snapshot(document, now, named -> named.orElse(Policy.PACEMAKER)));
    }

    @Override
    public Element in(Snapshot cluster) {
        Element changed =
                check.map(it -> it.in(cluster, resource))
                        .orElseGet(() -> CheckSettings.removed(cluster, resource));
        // The `--reason` of an earlier request does not apply to this change.
        return ResourceSettings.withoutReason(changed, resource);
    }

    @Override
    public Optional<String> objection(Element document) {
        return check.isEmpty() && CheckSettings.of(document, resource).isEmpty()
                ? Optional.of(resource + " has no check.")
                : Optional.empty();
    }

    @Override
    public Optional<RequestRefusal> refusal(ChangePlan plan) {
        return check.flatMap(it ->
                        it.obstacle(plan.after(), resource)
                                .or(() -> withoutScript(plan.before()))
                                .or(() -> withoutRestart(it, plan.before())))
                .flatMap(RequestRefusal::of);
    }

    private static Optional<String> withoutRestart(CheckSettings wanted, Snapshot cluster) {
        if (wanted.restartAfter().isEmpty()) return Optional.empty();
        if (cluster.policy() != Policy.CONTINUITY)
            return Optional.of(
                    "A restart needs the policy continuity. Switch to that, or add --no-restart.");
        return wanted.isRegular()
                ? Optional.empty()
                : Optional.of(
                        "A restart needs a regular check. Give %s, or --no-restart."
                                .formatted(wanted.check().betterSpec().orElse("--every 10s")));
    }

    /// Returns a refusal if a host may lack the script `check-guest`. Each monitor of the VM would fail on such a host.
    private static Optional<String> withoutScript(Snapshot cluster) {
        List<NodeName> silent = CheckSettings.hostsWithoutReport(cluster);
        return silent.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "systoled has not reported on %s. Without Systole's package there, the VM's monitor would fail. Install it, or check `systemctl status systoled` there."
                                .formatted(NameList.and(silent)));
    }

    @Override
    public List<String> notes(ChangePlan plan) {
        if (check.isEmpty())
            return List.of(
                    "What depends on %s no longer waits for its service.".formatted(resource));
        var notes = new ArrayList<String>();
        notes.add(
                "After a start of %s its dependants wait until the check %s passes, for at most %d s. It is repeated after each migration."
                        .formatted(
                                resource,
                                ServiceCheck.name(check.get().spec()),
                                check.get().timeout().toSeconds()));
        notes.addAll(regularNotes(check.get(), plan.before()));
        List<NodeName> remote = RemoteNodes.in(plan.changed());
        if (!remote.isEmpty())
            notes.add(
                    "Warning: remote nodes don't report whether they have Systole's package. Without it, %s can't run on %s."
                            .formatted(resource, NameList.and(remote)));
        var before = plan.before().observe();
        if (!before.metaAttribute(resource, "on-change")
                .equals(plan.after().observe().metaAttribute(resource, "on-change")))
            notes.add(
                    "%s gets on-change=keep, so that the new parameter monitor_scripts needs no restart under the policy continuity."
                            .formatted(resource));
        return List.copyOf(notes);
    }

    private List<String> regularNotes(CheckSettings wanted, Snapshot cluster) {
        var notes = new ArrayList<String>();
        wanted.check()
                .betterSpec()
                .ifPresent(it ->
                        notes.add(
                                "A frozen database still accepts connections. To ask the server itself: systole check %s %s"
                                        .formatted(resource, it)));
        wanted.pausedUntil()
                .ifPresent(it -> notes.add("The check is paused until %s.".formatted(it)));
        if (!wanted.isRegular()) return notes;
        notes.add(
                "It also runs every %d s%s."
                        .formatted(
                                wanted.interval().orElseThrow().toSeconds(),
                                wanted.check().allowsWitness() ? ", from two hosts" : ""));
        if (wanted.check().getsHostBlocked())
            notes.add("Warning: MariaDB and MySQL block a host after 100 such connections.");
        wanted.restartAfter()
                .ifPresent(it ->
                        notes.add(
                                "If it has passed, and then fails for %d s, %s is restarted, at most %d times in an hour."
                                        .formatted(
                                                it.toSeconds(),
                                                resource,
                                                AutomaticRestarts.LIMIT)));
        var older =
                cluster.hostReports(ServiceReport.TYPE).stream()
                        .filter(it -> it.current().isEmpty())
                        .map(HostReport::host)
                        .toList();
        if (!older.isEmpty())
            notes.add(
                    "Warning: it does not run regularly on %s, where this version of systoled has not reported."
                            .formatted(NameList.and(older)));
        return notes;
    }

    @Override
    public Progress progress(ClusterView view) {
        if (!view.isSettled(resource)) return new Progress.UnderWay(/* note= */ "");
        return new Progress.Done(
                check.map(it ->
                                "%s is checked by %s."
                                        .formatted(resource, ServiceCheck.name(it.spec())))
                        .orElse(resource + " is no longer checked."));
    }

    @Override
    public String command() {
        return "systole check %s %s"
                .formatted(
                        resource,
                        check.map(it ->
                                        "'%s' --timeout %ds"
                                                        .formatted(
                                                                it.spec(), it.timeout().toSeconds())
                                                + it.interval()
                                                        .map(time ->
                                                                " --every %ds"
                                                                        .formatted(
                                                                                time.toSeconds()))
                                                        .orElse("")
                                                + it.restartAfter()
                                                        .map(time ->
                                                                " --restart-after %ds"
                                                                        .formatted(
                                                                                time.toSeconds()))
                                                        .orElse(""))
                                .orElse("--remove"));
    }

    @Override
    public String continuationMessage() {
        return "The cluster has the change. `systole status` shows a VM whose check fails.";
    }
}
