package io.systole.control.guest.vm;

import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.HostUse;
import io.systole.control.guest.definition.PathLocation;
import io.systole.control.guest.definition.StateCopy;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.storage.StoragePaths;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the cluster resource that provides the storage for a path: a file system, a volume group, DRBD or iSCSI.
public final class StorageResources {
    /// Device names that the kernel assigns, or that name a port of the host. On another host such a name means another disk.
    private static final String KERNEL_NAMES =
            "/dev/((sd|vd|xvd|hd|nvme|md|loop|dm-)[^/]*|(pmem|mmcblk|zd|nbd|rbd|bcache)\\d[^/]*"
                    + "|disk/by-path/pci-[^/]*-(ata|nvme|usb|scsi)-[^/]*)";

    private final StoragePaths paths;

    /// @param host the host for which the parameters of the storage resources are evaluated
    public StorageResources(Snapshot cluster, NodeName host) {
        paths = cluster.observe().storagePaths(host);
    }

    /// Returns the mount points, which may be symbolic links.
    public Stream<String> directories() {
        return paths.directories();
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
            return paths.providers(path, it -> names(it).toList()).stream()
                    .map(StoragePaths.Provider::resource)
                    .findFirst();
        }

        /// Returns the resources that provide a VM's files, and the copy of its state.
        public List<String> resources(Definition definition) {
            return Stream.concat(
                            definition.uses().stream()
                                    .map(HostUse::source)
                                    .filter(it -> it.startsWith("/")),
                            definition.stateCopy().map(StateCopy::directory).stream())
                    .flatMap(it -> resource(it).stream())
                    .distinct()
                    .toList();
        }

        /// Returns the resources that provide these sources of disks; empty if that is unknown, as for a volume of a pool.
        public Optional<List<String>> resources(List<String> sources) {
            return sources.stream().allMatch(it -> it.startsWith("/"))
                    ? Optional.of(
                            sources.stream()
                                    .flatMap(it -> resource(it).stream())
                                    .distinct()
                                    .toList())
                    : Optional.empty();
        }

        private String realPath(String path) {
            return StoragePaths.asDirectory(names(path).findFirst().orElseThrow());
        }

        /// Returns whether the path is below the directory once links are resolved, because a link may lead out of the directory.
        /// A device, in contrast, is matched by any of its names.
        public boolean isBelow(String path, String directory) {
            return realPath(path).startsWith(realPath(directory));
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
