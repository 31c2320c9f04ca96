package io.systole.model;

import static io.systole.model.GuestCapability.ABORT;
import static io.systole.model.GuestCapability.ADOPTED_DEVICES;
import static io.systole.model.GuestCapability.CHANGED_DEVICES;
import static io.systole.model.GuestCapability.CHECKED_ARRIVAL;
import static io.systole.model.GuestCapability.CONVERGENCE;
import static io.systole.model.GuestCapability.FOLLOWED_DISKS;
import static io.systole.model.GuestCapability.GUEST_AGENT;
import static io.systole.model.GuestCapability.KEPT_STATE;
import static io.systole.model.GuestCapability.LOAD;
import static io.systole.model.GuestCapability.NOTICED_CRASH;
import static io.systole.model.GuestCapability.PROGRESS;
import static io.systole.model.GuestCapability.REMOVED_LEFTOVERS;
import static io.systole.model.GuestCapability.TIMEOUT;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The hypervisor of a VM, with the tool by which its resource agent reaches it. Ask for a [GuestCapability] rather than for
/// the kind.
public enum GuestKind {
    QEMU(
            "QEMU by libvirt",
            "VirtualDomain",
            new GuestTool.Virsh("virsh"),
            List.of(GuestCapability.values()),
            List.of()) {
        @Override
        public boolean refusesUnsharedDisks() {
            return true;
        }
    },
    XL(
            "Xen by xl",
            "Xen",
            new GuestTool.Xl(),
            List.of(
                    TIMEOUT,
                    ABORT,
                    NOTICED_CRASH,
                    PROGRESS,
                    REMOVED_LEFTOVERS,
                    CHANGED_DEVICES,
                    LOAD),
            List.of(CONVERGENCE, KEPT_STATE)) {
        @Override
        public Optional<String> domain(
                String resource, Map<String, String> parameters, String defined) {
            return Stream.of(parameters.getOrDefault("name", ""), defined, resource)
                    .filter(it -> !it.isEmpty())
                    .findFirst();
        }
    },
    XEN_LIBVIRT(
            "Xen by libvirt",
            "VirtualDomain",
            new GuestTool.Virsh("virsh -c xen:///system"),
            List.of(
                    NOTICED_CRASH,
                    CHANGED_DEVICES,
                    FOLLOWED_DISKS,
                    ADOPTED_DEVICES,
                    CHECKED_ARRIVAL,
                    LOAD),
            List.of(CONVERGENCE, KEPT_STATE)),
    /// Any other URI of libvirt: another driver, a user's session, or another host.
    OTHER(
            "Another URI of libvirt",
            "VirtualDomain",
            new GuestTool.Virsh("virsh -c URI"),
            List.of(TIMEOUT, REMOVED_LEFTOVERS, ADOPTED_DEVICES, GUEST_AGENT, CHECKED_ARRIVAL),
            List.of());

    private final String label;
    private final String agent;

    @SuppressWarnings("ImmutableEnumChecker") // a record of strings
    private final GuestTool tool;

    @SuppressWarnings("ImmutableEnumChecker") // unmodifiable
    private final List<GuestCapability> capabilities;

    @SuppressWarnings("ImmutableEnumChecker") // unmodifiable
    private final List<GuestCapability> needless;

    /// @param capabilities what Systole can do under this hypervisor
    /// @param needless the capabilities that have no meaning under this hypervisor, and so don't count as lacking. Xen
    ///     ends each migration after five rounds of copying, and keeps no state files
    GuestKind(
            String label,
            String agent,
            GuestTool tool,
            List<GuestCapability> capabilities,
            List<GuestCapability> needless) {
        this.label = label;
        this.agent = agent;
        this.tool = tool;
        this.capabilities = capabilities;
        this.needless = needless;
    }

    /// Returns the kind of a resource with this agent and these parameters; empty unless the agent is `VirtualDomain` or
    /// `Xen`.
    public static Optional<GuestKind> of(AgentName agent, Map<String, String> parameters) {
        if (!agent.isLibvirtOrXen()) return Optional.empty();
        return Optional.of(
                agent.type().equals(XL.agent)
                        ? XL
                        : ofLibvirt(parameters.getOrDefault("hypervisor", "")));
    }

    /// Returns the kind for a connection URI of libvirt. An empty URI means libvirt's default, which is taken to be QEMU.
    public static GuestKind ofLibvirt(String uri) {
        if (uri.isEmpty() || uri.matches("qemu(\\+unix)?:///system")) return QEMU;
        return uri.matches("xen(\\+unix)?:///(system)?") ? XEN_LIBVIRT : OTHER;
    }

    /// Returns the kind of hypervisor that owns an autostart file or a saved image, judging by the file's path. Any unknown
    /// path counts as QEMU, which is libvirt's default.
    public static GuestKind ofFile(String file) {
        if (file.matches("(?s)/(etc|var/lib)/xen/.*")) return XL;
        return file.startsWith("/etc/libvirt/libxl/") ? XEN_LIBVIRT : QEMU;
    }

    /// Returns the domain that the resource agent looks for; empty if it looks for none.
    ///
    /// @param defined the name that the agent reads in the definition; empty if it finds none, or the file is missing
    public Optional<String> domain(
            String resource, Map<String, String> parameters, String defined) {
        return Optional.of(defined).filter(it -> !it.isEmpty());
    }

    /// Returns whether libvirt refuses a migration as unsafe unless it recognizes the storage of each disk as shared.
    public boolean refusesUnsharedDisks() {
        return false;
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

    /// Returns whether the capability has a meaning under this hypervisor.
    public boolean needs(GuestCapability capability) {
        return !needless.contains(capability);
    }

    public boolean lacks(GuestCapability capability) {
        return needs(capability) && !has(capability);
    }

    /// Returns the name that the manual uses.
    public String label() {
        return label;
    }
}
