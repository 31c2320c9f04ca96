package io.systole.model;

import static io.systole.model.GuestCapability.ABORT;
import static io.systole.model.GuestCapability.FOLLOWED_DISKS;
import static io.systole.model.GuestCapability.LOAD;
import static io.systole.model.GuestCapability.PROGRESS;
import static io.systole.model.GuestCapability.REMOVED_LEFTOVERS;
import static io.systole.model.GuestCapability.TIMEOUT;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The hypervisor of a VM, with the tool by which its resource agent reaches it. Ask for a [GuestCapability] rather than for
/// the kind.
public enum GuestKind {
    QEMU("QEMU by libvirt", GuestCapability.values()),
    XL("Xen by xl", PROGRESS, ABORT, TIMEOUT, REMOVED_LEFTOVERS, LOAD),
    XEN_LIBVIRT("Xen by libvirt", FOLLOWED_DISKS, LOAD),
    /// Any other URI of libvirt: another driver, a user's session, or another host.
    OTHER("another driver of libvirt", TIMEOUT, REMOVED_LEFTOVERS);

    private final String label;
    private final List<GuestCapability> capabilities;

    GuestKind(String label, GuestCapability... capabilities) {
        this.label = label;
        this.capabilities = List.of(capabilities);
    }

    /// Returns empty unless the agent is `VirtualDomain` or `Xen`.
    public static Optional<GuestKind> of(AgentName agent, Map<String, String> parameters) {
        if (!agent.isLibvirtOrXen()) return Optional.empty();
        return Optional.of(
                agent.type().equals("Xen")
                        ? XL
                        : ofLibvirt(parameters.getOrDefault("hypervisor", "")));
    }

    /// @param uri empty for libvirt's default, which is taken to be QEMU
    public static GuestKind ofLibvirt(String uri) {
        if (uri.isEmpty() || uri.matches("qemu(\\+unix)?:///system")) return QEMU;
        return uri.matches("xen(\\+unix)?:///(system)?") ? XEN_LIBVIRT : OTHER;
    }

    public boolean has(GuestCapability capability) {
        return capabilities.contains(capability);
    }

    /// Returns the name that the manual uses.
    public String label() {
        return label;
    }
}
