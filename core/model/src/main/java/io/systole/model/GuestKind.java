package io.systole.model;

import static io.systole.model.GuestCapability.ABORT;
import static io.systole.model.GuestCapability.FOLLOWED_DISKS;
import static io.systole.model.GuestCapability.LOAD;
import static io.systole.model.GuestCapability.PROGRESS;
import static io.systole.model.GuestCapability.REMOVED_LEFTOVERS;
import static io.systole.model.GuestCapability.TIMEOUT;

import static io.systole.model.GuestCapability.ADOPTED_DEVICES;
import static io.systole.model.GuestCapability.CHECKED_ARRIVAL;
import static io.systole.model.GuestCapability.GUEST_AGENT;
import java.util.stream.Stream;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The hypervisor of a VM, with the tool by which its resource agent reaches it. Ask for a [GuestCapability] rather than for
/// the kind.
public enum GuestKind {
    QEMU("QEMU by libvirt", "VirtualDomain", new GuestTool.Virsh("virsh"), GuestCapability.values()),
    XL("Xen by xl", "Xen", new GuestTool.Xl(), PROGRESS, ABORT, TIMEOUT, REMOVED_LEFTOVERS, LOAD) {
        @Override
        public Optional<String> domain(String resource, Map<String, String> parameters, String defined) {
            return Stream.of(parameters.getOrDefault("name", ""), defined, resource).filter(it -> !it.isEmpty()).findFirst();
        }
    },
    XEN_LIBVIRT("Xen by libvirt", "VirtualDomain", new GuestTool.Virsh("virsh"), FOLLOWED_DISKS, LOAD, ADOPTED_DEVICES, CHECKED_ARRIVAL),
    /// Any other URI of libvirt: another driver, a user's session, or another host.
    OTHER("another driver of libvirt", "VirtualDomain", new GuestTool.Virsh("virsh"), TIMEOUT, REMOVED_LEFTOVERS, GUEST_AGENT, ADOPTED_DEVICES, CHECKED_ARRIVAL);

    private final String label;
    private final String agent;

    @SuppressWarnings("ImmutableEnumChecker") // a record of strings
    private final GuestTool tool;

    @SuppressWarnings("ImmutableEnumChecker") // unmodifiable
    private final List<GuestCapability> capabilities;

    GuestKind(String label, String agent, GuestTool tool, GuestCapability... capabilities) {
        this.label = label;
        this.agent = agent;
        this.tool = tool;
        this.capabilities = List.of(capabilities);
    }

    /// Returns empty unless the agent is `VirtualDomain` or `Xen`.
    public static Optional<GuestKind> of(AgentName agent, Map<String, String> parameters) {
        if (!agent.isLibvirtOrXen()) return Optional.empty();
        return Optional.of(
                agent.type().equals(XL.agent)
                        ? XL
                        : ofLibvirt(parameters.getOrDefault("hypervisor", "")));
    }

    /// @param uri empty for libvirt's default, which is taken to be QEMU
    public static GuestKind ofLibvirt(String uri) {
        if (uri.isEmpty() || uri.matches("qemu(\\+unix)?:///system")) return QEMU;
        return uri.matches("xen(\\+unix)?:///(system)?") ? XEN_LIBVIRT : OTHER;
    }

    /// Returns the hypervisor that starts a guest at boot because of this file.
    public static GuestKind ofAutostart(String file) {
        return file.startsWith("/etc/xen/") ? XL : QEMU;
    }

    /// Returns the domain that the resource agent looks for; empty if it looks for none.
    ///
    /// @param defined the name that the agent reads in the definition; empty if it finds none, or the file is missing
    public Optional<String> domain(String resource, Map<String, String> parameters, String defined) {
        return Optional.of(defined).filter(it -> !it.isEmpty());
    }

    /// Returns the type of its resource agent.
    public String agent() {
        return agent;
    }

    public GuestTool tool() {
        return tool;
    }

    public boolean has(GuestCapability capability) {
        return capabilities.contains(capability);
    }

    /// Returns the name that the manual uses.
    public String label() {
        return label;
    }
}
