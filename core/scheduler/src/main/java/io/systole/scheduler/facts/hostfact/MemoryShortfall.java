package io.systole.scheduler.facts.hostfact;

import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.List;
import java.util.stream.Collectors;

/// A host that has less measured memory free than some VMs need. Amounts are in MiB.
///
/// @param free negative if the host is overfilled already
public record MemoryShortfall(NodeName host, List<String> vms, long needed, long free) {
    public static final String REMEDY =
            "Add memory or run fewer VMs. If the guests use less than they may, raise the cluster option memory-overcommit.";

    public long missing() {
        return needed - free;
    }

    /// Returns the shortfall as a clause.
    ///
    /// @param where such as "there" or "on kvm4"
    public String describe(String where) {
        return "%d MB of memory are missing %s (%s %s %d MB)"
                .formatted(
                        missing(),
                        where,
                        NameList.and(vms),
                        vms.size() == 1 ? "needs" : "need",
                        needed);
    }

    /// Describes the result of placing the VMs on the hosts all the same, as a clause.
    public static String describeOverfills(List<MemoryShortfall> all) {
        return all.stream()
                .map(it ->
                        "%s would lack %d MB of memory for %s"
                                .formatted(it.host, it.missing(), NameList.and(it.vms)))
                .collect(Collectors.joining(", and "));
    }
}
