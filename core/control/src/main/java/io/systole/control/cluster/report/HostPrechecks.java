package io.systole.control.cluster.report;

import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The combined results of all hosts' migration prechecks, with their boot ids and schedulers.
///
/// @param problems what a host lacks for the migration of a VM to it, such as a disk or a bridge
/// @param boots the boot id of each host whose `systoled` runs or restarts, by host name. The id changes with each boot
/// @param schedulers the hosts whose scheduler has reported that it is Systole
/// @param missed the prechecks that have not run, so that problems may be unknown
/// @param autostarts the VMs that a host starts at boot, outside the cluster's control
/// @param findings the risks in a VM's own definition, storage or state
/// @param migrationMillis how long the latest migrations took, by VM
public record HostPrechecks(
        List<MigrationProblem> problems,
        Map<String, String> boots,
        List<NodeName> schedulers,
        List<MissedPrecheck> missed,
        List<Autostart> autostarts,
        List<VmFinding> findings,
        Map<String, Long> migrationMillis) {
    /// The value for a CIB without a live cluster.
    public static final HostPrechecks NONE = new HostPrechecks(List.of(), Map.of(), List.of());

    /// Creates a result without missed prechecks, autostarts and findings.
    public HostPrechecks(
            List<MigrationProblem> problems, Map<String, String> boots, List<NodeName> schedulers) {
        this(problems, boots, schedulers, List.of(), List.of(), List.of(), Map.of());
    }

    /// Creates the result for reports that can't be read: the prechecks of all hosts and VMs count as missed.
    public static HostPrechecks unreadable(String error) {
        var all =
                new MissedPrecheck(
                        MissedPrecheck.Reason.REPORTS_UNREADABLE,
                        /* host= */ Optional.empty(),
                        /* resources= */ List.of(),
                        /* target= */ Optional.empty(),
                        error.replaceFirst("\\.$", ""));
        return new HostPrechecks(
                List.of(), Map.of(), List.of(), List.of(all), List.of(), List.of(), Map.of());
    }

    public Optional<String> boot(NodeName host) {
        return Optional.ofNullable(boots.get(host.value()));
    }

    /// Returns the same results, with the note that a request for new ones has failed.
    public HostPrechecks notRepeated(String error) {
        var all = new ArrayList<>(missed);
        for (String host : boots.keySet())
            all.add(MissedPrecheck.of(MissedPrecheck.Reason.NOT_ASKED, new NodeName(host), error));
        return new HostPrechecks(
                problems, boots, schedulers, all, autostarts, findings, migrationMillis);
    }

    /// Returns whether the host's `systoled` has just ended, and is expected back. Its prechecks are then listed as missed.
    public boolean isRestarting(NodeName host) {
        return missed.contains(
                MissedPrecheck.of(MissedPrecheck.Reason.RESTARTING, host, /* detail= */ ""));
    }
}
