package io.systole.bench;

/// The parameters from which a benchmark cluster is generated. The same shape always gives the same CIB.
///
/// @param history the operation histories of the hosts
public record ClusterShape(int hosts, int vms, long seed, History history) {

    /// What the hosts' histories contain of VMs that run elsewhere.
    public enum History {
        /// Every host has probed every VM once, as in a cluster with default options. The CIB grows with hosts × VMs.
        PROBED,
        /// There are no such entries, and probes are disabled, as is usual for the largest clusters.
        SPARSE,
        /// There are no histories at all: the hosts have just booted, so everything has to be probed and started.
        NONE
    }

    /// The number of VMs in a stack, each of which depends on the one before.
    static final int STACK = 10;

    public ClusterShape {
        if (hosts < 3)
            throw new IllegalArgumentException(
                    "a drained host needs at least two others: " + hosts);
        if (vms < 1) throw new IllegalArgumentException("no VMs: " + vms);
    }

    /// Returns a shape of this size, with a sparse history if the full one would make the CIB too large.
    public static ClusterShape of(int hosts, int vms) {
        boolean large = (long) hosts * vms > 100_000;
        return new ClusterShape(hosts, vms, 1, large ? History.SPARSE : History.PROBED);
    }
}
