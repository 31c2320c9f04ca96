package io.systole.model;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The agent that operates a resource: `ocf:heartbeat:IPaddr2`, `stonith:fence_ipmilan`, `systemd:nginx`. The
/// provider is empty if the standard has none.
public record AgentName(String standard, String provider, String type) {
    public boolean isOcf() {
        return standard.equalsIgnoreCase("ocf");
    }

    public boolean isFenceDevice() {
        return standard.equalsIgnoreCase("stonith");
    }

    /// Whether this is the connection to a remote or guest node.
    public boolean isRemoteConnection() {
        return isOcf() && provider.equalsIgnoreCase("pacemaker") && type.equalsIgnoreCase("remote");
    }

    /// Whether the agent runs virtual machines that can migrate live.
    public boolean isMachine() {
        return isOcf() && (type.equals("VirtualDomain") || type.equals("Xen"));
    }

    /// Whether its resources are shown as virtual machines, whether or not they can migrate live.
    public boolean isShownAsMachine() {
        return switch (type.toLowerCase(Locale.ROOT)) {
            case "virtualdomain", "xen", "qemu", "lxc", "libvirt", "xendomain", "manage-vm" -> true;
            default -> false;
        };
    }

    /// The value of the parameter by which the agent of a virtual machine knows its guest.
    public Optional<String> guest(Map<String, String> parameters) {
        if (!isMachine()) return Optional.empty();
        return Stream.of("name", "config", "xmfile")
                .filter(parameters::containsKey)
                .findFirst()
                .map(parameters::get);
    }

    /// Whether each monitor writes the definition of the running guest to the file that the parameters name.
    public boolean overwritesDefinition(Map<String, String> parameters) {
        return isMachine()
                && Stream.of("save_config_on_stop", "sync_config_on_stop")
                        .anyMatch(name ->
                                LenientParser.isTrue(parameters.getOrDefault(name, "false")));
    }

    /// Only OCF agents, and for compatibility fence agents, support clone instances that differ from each
    /// other.
    public boolean supportsUniqueClones() {
        return isOcf() || isFenceDevice();
    }

    public boolean supportsPromotion() {
        return supportsUniqueClones();
    }

    /// `standard:type`, or `standard:provider:type` for OCF agents.
    @Override
    public String toString() {
        return isOcf() && !provider.isEmpty()
                ? standard + ":" + provider + ":" + type
                : standard + ":" + type;
    }
}
