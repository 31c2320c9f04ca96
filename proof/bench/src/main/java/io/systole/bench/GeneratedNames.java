package io.systole.bench;

/// Forms the names of hosts, VMs and fence devices in generated clusters. Index 0 gives `xen1` or `vm1`.
final class GeneratedNames {

    static final String STORAGE_CLONE = "storage-clone";

    private GeneratedNames() {}

    static String host(int host) {
        return "xen" + (host + 1);
    }

    static String vm(int vm) {
        return "vm" + (vm + 1);
    }

    /// Returns the id of a host's fence device.
    static String fence(int host) {
        return "fence-" + host(host);
    }
}
