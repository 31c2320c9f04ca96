package io.systole.scheduler.facts.storage;

import io.systole.cib.status.DrbdReport;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// The copies of a DRBD resource's data on the hosts where it runs.
///
/// @param resource the configured id of the primitive
/// @param copies by host. At least one is current or diverged
/// @param bestScore the score by which the agent reports current data
/// @param vms the VMs that have their disks on it
/// @param primaries the hosts on which it is promoted
/// @param hasTwoPrimaries whether it may be promoted on more than one host
/// @param reports by host; scores stand in for those that are missing
public record Replication(
        String resource,
        Map<NodeName, Copy> copies,
        int bestScore,
        List<String> vms,
        List<NodeName> primaries,
        boolean hasTwoPrimaries,
        Map<NodeName, DrbdReport> reports) {
    /// Begins the id of a constraint by which DRBD's fence handler forbids the promotion of old data.
    public static final String FENCE_CONSTRAINT = "drbd-fence-by-handler";

    public enum Copy {
        CURRENT,
        /// It is being resynchronized, or has not reported yet.
        BEHIND,
        DISK_FAILED,
        /// It misses what is written elsewhere.
        DISCONNECTED,
        /// It is written to, and so is a copy that it is not connected to: a split brain.
        DIVERGED,
        /// Its score does not tell.
        UNKNOWN;

        public boolean isFitForMigration() {
            return this == CURRENT || this == UNKNOWN;
        }

        /// Whether a reader there may get old data. A connected host reads from its peer.
        public boolean isOld() {
            return this == DISCONNECTED || this == DIVERGED;
        }
    }

    public List<NodeName> hosts(Copy... states) {
        return copies.keySet().stream()
                .filter(it -> List.of(states).contains(copies.get(it)))
                .toList();
    }

    /// Returns the hosts that have the latest writes.
    public List<NodeName> current() {
        return hosts(Copy.CURRENT, Copy.DIVERGED);
    }

    public Copy on(NodeName host) {
        return copies.getOrDefault(host, Copy.UNKNOWN);
    }

    /// Whether emptying these hosts would take the last current copy away. Copies that are all current may stop together.
    public boolean dependsOn(Collection<NodeName> leaving) {
        return !Collections.disjoint(leaving, hosts(Copy.DIVERGED))
                || (leaving.containsAll(current())
                        && hosts(Copy.UNKNOWN).isEmpty()
                        && (current().size() == 1 || isBehind() || isBroken()));
    }

    /// Whether a copy is catching up by itself.
    public boolean isBehind() {
        return !hosts(Copy.BEHIND).isEmpty() && !isBroken();
    }

    /// Whether a copy may never catch up without a repair.
    public boolean isBroken() {
        return !hosts(Copy.DISK_FAILED, Copy.DISCONNECTED, Copy.DIVERGED).isEmpty();
    }

    /// Returns the hosts on which DRBD does not keep the copies from diverging.
    public List<NodeName> unfenced() {
        return reports.entrySet().stream()
                .filter(it ->
                        it.getValue().fencing() == DrbdReport.Fencing.NONE
                                || it.getValue().fencing() == DrbdReport.Fencing.BROKEN
                                || (hasTwoPrimaries
                                        && it.getValue().fencing() == DrbdReport.Fencing.RESOURCE))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Returns a clause such as `xen2 has the only current data of r0, until xen1 has caught up`.
    public String describe() {
        if (!hosts(Copy.DIVERGED).isEmpty())
            return "%s has a split brain: %s are primaries, and are not connected"
                    .formatted(resource, NameList.and(hosts(Copy.DIVERGED)));
        String start =
                "%s the only current data of %s, "
                        .formatted(subject(current(), "has", "have"), resource);
        if (!hosts(Copy.DISCONNECTED).isEmpty())
            return start
                    + "because "
                    + subject(hosts(Copy.DISCONNECTED), "is", "are")
                    + " not connected";
        if (isBroken())
            return start
                    + "because the disk has failed on "
                    + NameList.and(hosts(Copy.DISK_FAILED));
        return start
                + (isBehind()
                        ? "until %s caught up".formatted(subject(hosts(Copy.BEHIND), "has", "have"))
                        : "which has no other copy running");
    }

    private static String subject(List<NodeName> hosts, String singular, String plural) {
        return NameList.and(hosts) + " " + (hosts.size() == 1 ? singular : plural);
    }

    /// Returns the next step, as sentences.
    public String advice() {
        if (!isBroken())
            return isBehind()
                    ? "`drbdadm status` on %s shows the resync."
                            .formatted(hosts(Copy.BEHIND).getFirst())
                    : "`systole why %s` shows what keeps the other copy from running."
                            .formatted(resource);
        if (!hosts(Copy.DIVERGED).isEmpty())
            return "Repair the link. The changes of one host must then be discarded: see \"A split brain\" in the manual.";
        if (hosts(Copy.DISCONNECTED).isEmpty())
            return "Replace the disk, and attach it with `drbdadm`.";
        return reports.values().stream().anyMatch(it -> it.link() == DrbdReport.Link.STANDALONE)
                ? "DRBD no longer tries to connect. If `journalctl -k` reports a split brain, see \"A split brain\" in the manual; otherwise run `drbdadm connect`."
                : "Waiting may not help: check the connection with `drbdadm status` on %s."
                        .formatted(hosts(Copy.DISCONNECTED).getFirst());
    }

    /// Returns why a request waits, with the next step.
    ///
    /// @param request such as "drain"
    public String describeWait(String request) {
        return "The %s has to wait: %s. %s".formatted(request, describe(), advice());
    }
}
