package io.systole.control.request.balance;

import io.systole.cib.document.Element;
import io.systole.control.cluster.load.HostLoad;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.request.change.MigrateResource;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;

/// One migration that load balancing proposes, with its effect on the load of both hosts.
///
/// @param resource   a VM, or its group
/// @param companions the other resources that migrate with it
/// @param forCpu     whether the source is fuller by CPU than by memory
public record BalanceMove(
        String resource, List<String> companions, boolean forCpu, Effect from, Effect to) {
    private static final String REASON = "load balancing: ";

    /// The load of a host before and after the move, in percent of its capacity.
    public record Effect(
            NodeName host, int cpuBefore, int cpuAfter, int memoryBefore, int memoryAfter) {
        static Effect of(HostLoad before, HostLoad after) {
            return new Effect(
                    before.host(), before.cpu(), after.cpu(), before.memory(), after.memory());
        }

        private String change(boolean isCpu, String arrow) {
            return "%d %s %d %%"
                    .formatted(
                            isCpu ? cpuBefore : memoryBefore,
                            arrow,
                            isCpu ? cpuAfter : memoryAfter);
        }
    }

    /// Describes the move, such as `db: kvm2 CPU 91 → 74 %, kvm3 42 → 59 %`.
    public String sentence() {
        return resource
                + (companions.isEmpty() ? "" : " (with %s)".formatted(NameList.and(companions)))
                + ": "
                + effect("→");
    }

    private String effect(String arrow) {
        return "%s %s %s, %s %s"
                .formatted(
                        from.host(),
                        forCpu ? "CPU" : "memory",
                        from.change(forCpu, arrow),
                        to.host(),
                        to.change(forCpu, arrow));
    }

    public MigrateResource request() {
        return new MigrateResource(resource, to.host());
    }

    /// Returns the reason that `why` and `history` show for the move.
    public String reason(Optional<String> remark) {
        return REASON + effect("to") + remark.map("; "::concat).orElse("");
    }

    /// Returns the CIB with the migration request for this move and its [#reason].
    public Element in(Snapshot cluster, Optional<String> remark) {
        return request().withReason(request().in(cluster), reason(remark));
    }

    /// Returns whether a recorded [#reason] belongs to a balancing move away from the host.
    static boolean hasLeft(String reason, NodeName host) {
        return reason.startsWith(REASON + host + " ");
    }
}
