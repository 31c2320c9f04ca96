package io.systole.control.cluster.workflow;

import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.control.cluster.edit.CutOffNotes;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.InstanceName;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The options of a maintenance run, and the operator's consent. They are stored in each host's [RunHostState] until its turn is
/// over.
///
/// @param reboots    a host is done only after a new boot
/// @param hasWork    `--work` was given. Its shell command is not stored
/// @param hasCommand a `systole` command drives the run, and renews a lease to show that it is alive (`RunCommandState`)
/// @param asksIfReady `--ready` was given, so only the command begins a turn. Its shell command is not stored
public record RunOptions(
        boolean reboots, boolean hasWork, boolean hasCommand, boolean asksIfReady) {
    /// The key for a required reboot. Its value is the boot id from before the reboot, or empty if that is unknown.
    private static final String REBOOT = "reboot";

    private static final String WORK = "work";
    private static final String COMMAND = "command";
    private static final String READY = "ready";

    /// The key for the accepted interruptions. A run without this key accepts all; the API or an earlier version may begin such a
    /// run.
    private static final String ACCEPTED = "accepted";

    private static final String FORCED = "forced";

    /// The keys for the unhealthy VMs that have paused the run, and for those that the operator has tolerated by resuming.
    private static final String UNHEALTHY = "unhealthy";

    private static final String TOLERATED = "tolerated";

    /// The keys that outlast a change of the host's state, until its turn is over.
    static final List<String> WORDS =
            List.of(REBOOT, WORK, COMMAND, READY, ACCEPTED, FORCED, UNHEALTHY, TOLERATED);

    public static RunOptions of(Element document) {
        return new RunOptions(
                has(document, REBOOT),
                has(document, WORK),
                has(document, COMMAND),
                has(document, READY));
    }

    private static boolean has(Element document, String key) {
        return MaintenanceRun.remaining(document).stream()
                .flatMap(host -> RunHostState.of(document, host).stream())
                .anyMatch(state -> state.value(key).isPresent());
    }

    /// Adds these options to those of the run in the CIB.
    public Element in(Element document, HostPrechecks prechecks) {
        Element changed = document;
        for (NodeName host : MaintenanceRun.remaining(document)) {
            RunHostState state = RunHostState.of(document, host).orElseThrow();
            if (reboots && state.value(REBOOT).isEmpty())
                state = state.with(REBOOT, prechecks.boot(host).orElse(""));
            if (hasWork) state = state.with(WORK, "");
            if (asksIfReady) state = state.with(READY, "");
            if (hasCommand) state = state.with(COMMAND, "");
            changed = state.in(changed, host);
        }
        return changed;
    }

    /// Returns the command that resumes the run.
    public String resumeCommand() {
        return "systole maintenance resume"
                + (reboots ? " --reboot" : "")
                + (hasWork ? " --work COMMAND" : "")
                + (asksIfReady ? " --ready COMMAND" : "");
    }

    // ---- Reboots.

    /// Updates the boot id when the host has become empty: an earlier reboot does not count.
    static RunHostState emptied(RunHostState state, Optional<String> boot) {
        return state.value(REBOOT).isPresent() && boot.isPresent()
                ? state.with(REBOOT, boot.get())
                : state;
    }

    /// Whether the run asks for a reboot of the host, and none has been seen. A reboot shows as a change of the boot id.
    ///
    /// Two earlier ids may be stored. [MaintenanceRun#formerBoot] is noted when a command reboots the host itself, and
    /// takes precedence. That of [#REBOOT] is noted with the option and again when the host has become empty, so it also
    /// reveals a reboot by hand. If the id is unknown (the empty string), no reboot can be recognized.
    public static boolean lacksReboot(Snapshot cluster, NodeName host) {
        return MaintenanceRun.formerBoot(cluster.document(), host)
                .or(() -> RunHostState.of(cluster.document(), host).flatMap(it -> it.value(REBOOT)))
                .filter(it -> it.isEmpty() || !MaintenanceRun.hasRebooted(cluster, host, it))
                .isPresent();
    }

    // ---- Unhealthy VMs.

    /// Returns the unhealthy VMs that have paused the run.
    public static List<String> pausedFor(Element document) {
        return list(document, UNHEALTHY);
    }

    private static List<String> list(Element document, String key) {
        return MaintenanceRun.remaining(document).stream()
                .flatMap(host ->
                        RunHostState.of(document, host).flatMap(it -> it.list(key)).stream())
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /// Returns the unhealthy VMs that the operator has not seen in this run.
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

    /// Records that these unhealthy VMs have paused the run.
    static Element pausingFor(Element document, List<String> vms) {
        return adding(document, UNHEALTHY, vms);
    }

    /// Lets the run continue although the VMs that have paused it are unhealthy.
    static Element tolerating(Element document) {
        Element changed = adding(document, TOLERATED, pausedFor(document));
        // A host that has cut a VM off would do so again.
        for (String vm : pausedFor(document))
            if (!CutOffNotes.all(document).containsKey(vm))
                changed = FailedCheckNotes.withoutBlame(changed, vm);
        for (NodeName host : MaintenanceRun.remaining(document))
            changed =
                    MaintenanceRun.changingHostState(
                            changed, host, it -> it.keeping(key -> !key.equals(UNHEALTHY)));
        return changed;
    }

    private static Element adding(Element document, String key, List<String> vms) {
        if (vms.isEmpty()) return document;
        String all =
                String.join(
                        ",", Stream.concat(list(document, key).stream(), vms.stream()).toList());
        Element changed = document;
        for (NodeName host : MaintenanceRun.remaining(document))
            changed = MaintenanceRun.changingHostState(changed, host, it -> it.with(key, all));
        return changed;
    }

    // ---- Consent.

    /// Whether the run's drains may send VMs to hosts that have reported a defect.
    public static boolean isForced(Element document) {
        return has(document, FORCED);
    }

    public static Element forced(Element document) {
        Element changed = document;
        for (NodeName host : MaintenanceRun.remaining(document))
            changed = MaintenanceRun.changingHostState(changed, host, it -> it.with(FORCED, ""));
        return changed;
    }

    /// Returns the interruptions and overridden pins that the operator has accepted for this host's turn.
    public static List<String> accepted(Element document, NodeName host) {
        return RunHostState.of(document, host).flatMap(it -> it.list(ACCEPTED)).orElse(List.of());
    }

    public static Element accepting(Element document, NodeName host, List<String> names) {
        var all = Stream.concat(accepted(document, host).stream(), names.stream()).distinct();
        return MaintenanceRun.changingHostState(
                document, host, it -> it.with(ACCEPTED, String.join(",", all.toList())));
    }

    /// Returns the resources that the host's drain would interrupt without consent.
    ///
    /// @param drained the CIB in which the drain has begun
    static List<String> unaccepted(Snapshot cluster, NodeName host, Element drained) {
        var accepted = RunHostState.of(cluster.document(), host).flatMap(it -> it.list(ACCEPTED));
        // A run without a list of accepted interruptions accepts all.
        if (accepted.isEmpty()) return List.of();
        List<String> notAccepted =
                interrupted(cluster.with(drained)).stream()
                        .filter(it -> !accepted.get().contains(it))
                        .toList();
        List<String> evenWithoutDrain = notAccepted.isEmpty() ? List.of() : interrupted(cluster);
        return notAccepted.stream().filter(it -> !evenWithoutDrain.contains(it)).toList();
    }

    private static List<String> interrupted(Snapshot cluster) {
        return cluster.schedule().impact().planned().stream()
                .map(Outage::resource)
                .map(InstanceName::base)
                .distinct()
                .toList();
    }

    /// Returns a message if the run has paused for lack of consent.
    public static Optional<String> missingConsent(Element document) {
        for (NodeName host : MaintenanceRun.remaining(document)) {
            List<String> names = MaintenanceRun.unaccepted(document, host);
            if (!names.isEmpty())
                return Optional.of(
                        "The run is paused: the drain of %s would interrupt %s, which was not in its plan. To see the new plan and accept it: %s"
                                .formatted(
                                        host, NameList.and(names), of(document).resumeCommand()));
        }
        return Optional.empty();
    }
}
