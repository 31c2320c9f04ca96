package io.systole.control.workflow;

import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.control.report.HostPrechecks;
import io.systole.control.view.Snapshot;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.scheduler.outage.ResourceImpact.Outage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What the operator has asked of a maintenance run, and has accepted. It is noted for each host until its turn is over.
///
/// @param reboots    a host is done only after a new boot
/// @param hasWork    `--work` was given. The command itself is not kept
/// @param hasCommand a command follows the run, and holds the lease of `RunCommandState`
public record RunOptions(boolean reboots, boolean hasWork, boolean hasCommand) {
    /// With the boot id that does not count.
    private static final String REBOOT = "reboot";

    private static final String WORK = "work";
    private static final String COMMAND = "command";

    /// Missing in a run of the API or of an earlier version, which accepts all interruptions.
    private static final String ACCEPTED = "accepted";

    private static final String FORCED = "forced";

    /// The unhealthy VMs for which the run has paused, and those with which it was resumed.
    private static final String UNHEALTHY = "unhealthy";

    private static final String TOLERATED = "tolerated";

    static final List<String> WORDS =
            List.of(REBOOT, WORK, COMMAND, ACCEPTED, FORCED, UNHEALTHY, TOLERATED);

    public static RunOptions of(Element document) {
        return new RunOptions(has(document, REBOOT), has(document, WORK), has(document, COMMAND));
    }

    private static boolean has(Element document, String word) {
        return MaintenanceRun.remaining(document).stream()
                .flatMap(host -> RunHostState.of(document, host).stream())
                .anyMatch(note -> note.value(word).isPresent());
    }

    /// Adds these terms to those that the run has.
    public Element in(Element document, HostPrechecks checks) {
        Element changed = document;
        for (NodeName host : MaintenanceRun.remaining(document)) {
            RunHostState note = RunHostState.of(document, host).orElseThrow();
            if (reboots && note.value(REBOOT).isEmpty())
                note = note.with(REBOOT, checks.boot(host).orElse(""));
            if (hasWork) note = note.with(WORK, "");
            if (hasCommand) note = note.with(COMMAND, "");
            changed = note.in(changed, host);
        }
        return changed;
    }

    /// The command that continues the run.
    public String resumption() {
        return "systole maintenance resume"
                + (reboots ? " --reboot" : "")
                + (hasWork ? " --work COMMAND" : "");
    }

    // ---- Reboots.

    /// A boot before the host was empty does not count.
    static RunHostState emptied(RunHostState note, Optional<String> boot) {
        return note.value(REBOOT).isPresent() && boot.isPresent()
                ? note.with(REBOOT, boot.get())
                : note;
    }

    /// Whether the run asks for a reboot of the host, and none has been seen.
    public static boolean lacksReboot(Snapshot cluster, NodeName host) {
        return MaintenanceRun.formerBoot(cluster.document(), host)
                .or(() -> RunHostState.of(cluster.document(), host).flatMap(it -> it.value(REBOOT)))
                .filter(it -> it.isEmpty() || !MaintenanceRun.hasRebooted(cluster, host, it))
                .isPresent();
    }

    // ---- Unhealthy VMs.

    /// The VMs for which the run has paused.
    public static List<String> pausedFor(Element document) {
        return list(document, UNHEALTHY);
    }

    private static List<String> list(Element document, String word) {
        return MaintenanceRun.remaining(document).stream()
                .flatMap(host ->
                        RunHostState.of(document, host).flatMap(it -> it.list(word)).stream())
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /// The unhealthy VMs that the operator has not seen in this run.
    static List<String> newlyUnhealthy(Snapshot cluster) {
        List<String> known =
                Stream.of(UNHEALTHY, TOLERATED)
                        .flatMap(it -> list(cluster.document(), it).stream())
                        .toList();
        return cluster.observe().failedChecks().stream()
                .map(FailedCheck::resource)
                .filter(it -> !known.contains(it))
                .toList();
    }

    static Element pausingFor(Element document, List<String> vms) {
        return adding(document, UNHEALTHY, vms);
    }

    /// The run continues although these VMs are unhealthy.
    static Element tolerating(Element document) {
        Element changed = adding(document, TOLERATED, pausedFor(document));
        for (NodeName host : MaintenanceRun.remaining(document))
            changed =
                    MaintenanceRun.noting(
                            changed, host, it -> it.keeping(word -> !word.equals(UNHEALTHY)));
        return changed;
    }

    private static Element adding(Element document, String word, List<String> vms) {
        if (vms.isEmpty()) return document;
        String all =
                String.join(
                        ",", Stream.concat(list(document, word).stream(), vms.stream()).toList());
        Element changed = document;
        for (NodeName host : MaintenanceRun.remaining(document))
            changed = MaintenanceRun.noting(changed, host, it -> it.with(word, all));
        return changed;
    }

    // ---- Consent.

    /// Whether its drains may send VMs to hosts that have reported a defect.
    public static boolean isForced(Element document) {
        return has(document, FORCED);
    }

    public static Element forced(Element document) {
        Element changed = document;
        for (NodeName host : MaintenanceRun.remaining(document))
            changed = MaintenanceRun.noting(changed, host, it -> it.with(FORCED, ""));
        return changed;
    }

    /// What the operator has accepted for the turn of this host.
    public static List<String> accepted(Element document, NodeName host) {
        return RunHostState.of(document, host).flatMap(it -> it.list(ACCEPTED)).orElse(List.of());
    }

    public static Element accepting(Element document, NodeName host, List<String> names) {
        var all = Stream.concat(accepted(document, host).stream(), names.stream()).distinct();
        return MaintenanceRun.noting(
                document, host, it -> it.with(ACCEPTED, String.join(",", all.toList())));
    }

    /// What the drain of the host would interrupt without consent.
    static List<String> unaccepted(Snapshot cluster, NodeName host, Element drained) {
        var accepted = RunHostState.of(cluster.document(), host).flatMap(it -> it.list(ACCEPTED));
        if (accepted.isEmpty()) return List.of();
        List<String> others =
                interrupted(cluster.with(drained)).stream()
                        .filter(it -> !accepted.get().contains(it))
                        .toList();
        List<String> anyway = others.isEmpty() ? List.of() : interrupted(cluster);
        return others.stream().filter(it -> !anyway.contains(it)).toList();
    }

    private static List<String> interrupted(Snapshot cluster) {
        return cluster.schedule().impact().planned().stream()
                .map(Outage::resource)
                .map(InstanceName::base)
                .distinct()
                .toList();
    }
}
