package io.systole.bench;

/// Names in generated clusters. Hosts and VMs count from one.
final class GeneratedNames {

    static final String STORAGE_CLONE = "storage-clone";

    private GeneratedNames() {}

    static String host(int host) {
        return "xen" + (host + 1);
    }

    static String vm(int vm) {
        return "vm" + (vm + 1);
    }

    /// The fence device of a host.
    static String fence(int host) {
        return "fence-" + host(host);
    }
}
