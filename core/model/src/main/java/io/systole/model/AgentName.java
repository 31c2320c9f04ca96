package io.systole.model;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The name of the agent that operates a resource: `ocf:heartbeat:IPaddr2`, `stonith:fence_ipmilan`, `systemd:nginx`. The
/// provider is empty if the standard has none.
public record AgentName(String standard, String provider, String type) {
    private static final List<String> BLOCK_DEVICES =
            List.of("LVM", "LVM-activate", "Raid1", "mdraid", "drbd", "iscsi", "rbd", "crypt");
    private static final Pattern STORAGE_SERVERS =
            Pattern.compile(
                    "exportfs|nfs|nfs-?(kernel-)?server.*|.*ganesha.*|iSCSI.+|SCST.*|nvmet.*|AoEtarget|CTDB|smb.*|samba.*|tgtd?|target");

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

    /// Whether a resource of this agent is a VM: the agent is known to run guests, or the resource may migrate live.
    ///
    /// @param allowsMigration the resource's `allow-migrate`
    public boolean isVm(boolean allowsMigration) {
        if (isFenceDevice() || isRemoteConnection()) return false;
        return allowsMigration
                || switch (type.toLowerCase(Locale.ROOT)) {
                    case "virtualdomain",
                            "xen",
                            "qemu",
                            "lxc",
                            "libvirt",
                            "xendomain",
                            "manage-vm" ->
                            true;
                    default -> false;
                };
    }

    /// Whether this is `VirtualDomain` or `Xen`, whose parameters and exit codes Systole knows.
    public boolean isLibvirtOrXen() {
        return isOcf() && (type.equals("VirtualDomain") || type.equals("Xen"));
    }

    /// Whether the agent is known to have no live migration, like the agents of addresses, file systems and daemons. Only
    /// OCF agents can migrate. Of the well-known providers' agents, only those for VMs and the test agent `Dummy` are
    /// assumed to.
    public boolean neverMigrates() {
        return !isOcf()
                || (provider.matches("heartbeat|linbit|suse")
                        && !isVm(false)
                        && !type.equals("Dummy"));
    }

    /// Whether the agent is known to provide a file system or a block device.
    public boolean isStorage() {
        return isFileSystem() || (isOcf() && BLOCK_DEVICES.contains(type));
    }

    public boolean isFileSystem() {
        return isOcf() ? type.equals("Filesystem") || type.equals("ZFS") : type.endsWith(".mount");
    }

    /// Whether the agent is known to serve storage to other hosts.
    public boolean exportsStorage() {
        return STORAGE_SERVERS.matcher(type).matches();
    }

    public boolean isDrbd() {
        return isOcf() && type.equals("drbd");
    }

    /// Whether the agent sets a `#health` attribute of its node.
    public boolean reportsHealth() {
        String name = type.toLowerCase(Locale.ROOT);
        return name.contains("health")
                || List.of("storage-mon", "sysinfo", "azure-events-az").contains(name);
    }

    /// Returns the parameter value by which `VirtualDomain` or `Xen` identifies its guest.
    public Optional<String> guest(Map<String, String> parameters) {
        if (!isLibvirtOrXen()) return Optional.empty();
        return Stream.of("name", "config", "xmfile")
                .filter(parameters::containsKey)
                .findFirst()
                .map(parameters::get);
    }

    /// Whether each monitor writes the definition of the running guest to the file that the parameters name.
    public boolean overwritesDefinition(Map<String, String> parameters) {
        return isLibvirtOrXen()
                && Stream.of("save_config_on_stop", "sync_config_on_stop")
                        .anyMatch(name ->
                                LenientParser.isTrue(parameters.getOrDefault(name, "false")));
    }

    /// Only OCF agents, and for compatibility fence agents, support clone instances that differ from each
    /// other.
    public boolean supportsUniqueClones() {
        return isOcf() || isFenceDevice();
    }

    /// Whether the agent may be used in a promotable clone. The same standards qualify as for unique clones.
    public boolean supportsPromotion() {
        return supportsUniqueClones();
    }

    /// Returns `standard:type`, or `standard:provider:type` for OCF agents.
    @Override
    public String toString() {
        return isOcf() && !provider.isEmpty()
                ? standard + ":" + provider + ":" + type
                : standard + ":" + type;
    }
}
