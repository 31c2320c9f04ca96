package io.systole.control.guest.vm;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.HostUse;
import io.systole.control.guest.definition.PathLocation;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the cluster resource that provides the storage for a path: a file system, a volume group, DRBD or iSCSI.
public final class StorageResources {
    /// Device names that the kernel assigns, or that name a port of the host. On another host such a name means another disk.
    private static final String KERNEL_NAMES =
            "/dev/((sd|vd|xvd|hd|nvme|md|loop|dm-)[^/]*|(pmem|mmcblk|zd|nbd|rbd|bcache)\\d[^/]*"
                    + "|disk/by-path/pci-[^/]*-(ata|nvme|usb|scsi)-[^/]*)";

    /// A directory at which a resource mounts a file system.
    ///
    /// @param resource the primitive, or its clone
    private record Mount(String directory, String resource) {}

    /// The names of the block devices that a resource provides.
    private record Devices(Pattern names, String resource) {}

    private final List<Mount> mounts = new ArrayList<>();
    private final List<Devices> devices = new ArrayList<>();

    /// Reads the storage resources of the CIB.
    ///
    /// @param host the host for which their parameters are evaluated
    public StorageResources(Snapshot cluster, NodeName host) {
        for (Element top : CibValues.entries(cluster.document(), "resources").toList())
            for (Element primitive :
                    top.selfAndDescendants().filter(it -> it.is("primitive")).toList()) {
                // In a clone only the instances have parameters. Constraints refer to the clone as
                // a whole, but to a member of a plain group by its own id.
                String instance =
                        primitive.id() + (top.is("group") || top.is("primitive") ? "" : ":0");
                primitive
                        .attribute("type")
                        .or(() -> cluster.observe().agent(instance).map(it -> it.type()))
                        .ifPresent(agent ->
                                addProvider(
                                        agent,
                                        () -> cluster.observe().parameters(instance, host),
                                        top.is("group") ? primitive.id() : top.id()));
            }
    }

    /// Records the paths that a resource provides, if its agent is one of the known storage agents.
    private void addProvider(
            String agent, Supplier<Map<String, String>> parameters, String resource) {
        UnaryOperator<String> value = name -> parameters.get().getOrDefault(name, "");
        switch (agent) {
            case "Filesystem" -> {
                if (value.apply("directory").startsWith("/"))
                    mounts.add(new Mount(value.apply("directory"), resource));
            }
            case "LVM-activate" ->
                    addDevices(volumes(value.apply("vgname"), value.apply("lvname")), resource);
            case "LVM" -> addDevices(volumes(value.apply("volgrpname"), ""), resource);
            case "drbd" ->
                    addDevices(
                            "/dev/drbd/by-res/%s(/\\d+)?"
                                    .formatted(Pattern.quote(value.apply("drbd_resource"))),
                            resource);
            case "iscsi" ->
                    addDevices(
                            "/dev/disk/by-path/.*-iscsi-%s-lun-.*"
                                    .formatted(Pattern.quote(value.apply("target"))),
                            resource);
            default -> {}
        }
    }

    private void addDevices(String names, String resource) {
        devices.add(new Devices(Pattern.compile(names), resource));
    }

    /// Returns a pattern for the device names of an LVM volume, or of all volumes of the group. The device mapper joins
    /// both names with a hyphen, and doubles the hyphens within them. So `vg--a-lv` is no volume of the group `vg`.
    private static String volumes(String group, String volume) {
        return "/dev/%s/%s|/dev/(mapper/|disk/by-id/dm-name-)%s-%s"
                .formatted(
                        Pattern.quote(group), volume.isEmpty() ? ".+" : Pattern.quote(volume),
                        Pattern.quote(group.replace("-", "--")),
                                volume.isEmpty()
                                        ? "[^-].*"
                                        : Pattern.quote(volume.replace("-", "--")));
    }

    /// Returns the mount points, which may be symbolic links.
    public Stream<String> directories() {
        return mounts.stream().map(Mount::directory);
    }

    /// Returns the storage as one host sees it.
    ///
    /// @param locations resolves the paths that are queried, and the [#directories]
    public OnHost on(Function<String, PathLocation> locations) {
        return new OnHost(locations);
    }

    /// The storage resources, combined with one host's links, mounts and devices.
    public final class OnHost {
        private final Function<String, PathLocation> locations;

        private OnHost(Function<String, PathLocation> locations) {
            this.locations = locations;
        }

        public PathLocation locate(String path) {
            return locations.apply(path);
        }

        /// Returns all names of a path on this host: first the one without links, last the path as given.
        private Stream<String> names(String path) {
            return Stream.concat(locate(path).names().stream(), Stream.of(path));
        }

        /// Returns the resource that provides a path; of nested file systems, the innermost.
        public Optional<String> resource(String path) {
            return devices.stream()
                    .filter(it -> names(path).anyMatch(it.names().asMatchPredicate()))
                    .map(Devices::resource)
                    .findFirst()
                    .or(() ->
                            mounts.stream()
                                    .filter(it -> isBelow(path, it.directory()))
                                    .max(
                                            Comparator.comparingInt(
                                                    it -> realPath(it.directory()).length()))
                                    .map(Mount::resource));
        }

        private String realPath(String path) {
            return names(path)
                    .findFirst()
                    .orElseThrow()
                    .replaceAll("/+", "/")
                    .replaceFirst("/$", "");
        }

        /// Returns whether the path is below the directory once links are resolved, because a link may lead out of the directory.
        /// A device, in contrast, is matched by any of its names.
        public boolean isBelow(String path, String directory) {
            return (realPath(path) + "/").startsWith(realPath(directory) + "/");
        }

        /// Returns whether a file is on storage that a cluster resource provides, or on a shared file system.
        public boolean isShared(String path) {
            return resource(path).isPresent() || locate(path).isSharedFileSystem();
        }

        /// Returns whether another host would find other content under this name. A device counts as local only if the
        /// kernel has assigned its name.
        public boolean isLocal(String path) {
            return !isShared(path) && (!locate(path).isDevice() || path.matches(KERNEL_NAMES));
        }

        /// Returns whether a TPM or UEFI state file is local. A file in the directory of one of the VM's disks does not count,
        /// because it is as safe as that disk. The pattern excludes disks below `/dev` or directly in `/`.
        public boolean isLocal(HostUse state, Definition domain) {
            return isLocal(state.source())
                    && domain.uses().stream()
                            .filter(it ->
                                    it.role() == HostUse.Role.DISK
                                            && it.source().matches("/(?!dev/).+/.+"))
                            .noneMatch(it -> isBelow(state.source(), directory(it.source())));
        }
    }

    public static String directory(String file) {
        return file.replaceFirst("/[^/]*$", "");
    }
}
