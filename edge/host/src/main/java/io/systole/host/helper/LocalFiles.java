package io.systole.host.helper;

import io.systole.control.guest.definition.PathLocation;
import io.systole.control.guest.facts.HostFiles;
import io.systole.host.files.FileErrors;
import io.systole.host.files.MountGuard;
import io.systole.host.files.MountTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Looks up the files, block devices and network bridges of this host for the root helper. It caches results, so an instance
/// serves one request.
final class LocalFiles implements HostFiles {
    /// The directories with aliases of block devices; `host.sh` has the same list.
    private static final List<String> DEVICE_NAMES =
            List.of("dev/mapper", "dev/drbd/by-res", "dev/disk/by-path");

    private final Path root;
    private final MountGuard mounts;
    private final MountTable table;
    private final Map<String, Bridge> bridges = new HashMap<>();
    private final Map<String, PathLocation> locations = new HashMap<>();
    private final Map<Path, List<String>> devices = new HashMap<>();

    /// @param root the directory that holds `proc`, `sys` and `dev`
    LocalFiles(Path root, MountGuard mounts) throws IOException {
        this.root = root;
        this.mounts = mounts;
        this.table = mounts.readTable();
    }

    /// @throws UncheckedIOException if that can't be found out
    @Override
    public boolean exists(String path) {
        try {
            return access(Path.of(path), () -> FileErrors.exists(Path.of(path)));
        } catch (IOException unknown) {
            throw new UncheckedIOException(unknown);
        }
    }

    <T> T access(Path path, MountGuard.Access<T> access) throws IOException {
        return mounts.access(path, access);
    }

    List<Path> hungMounts() {
        return mounts.hungMounts();
    }

    @Override
    public Bridge bridge(String name) {
        return bridges.computeIfAbsent(name, this::examineBridge);
    }

    /// Returns a setting of a bridge, or 0 if there is no such bridge or setting.
    int bridgeNumber(String name, String setting) throws IOException {
        Path file = root.resolve("sys/class/net", name, setting);
        return name.matches("\\w[\\w.-]*") && FileErrors.exists(file)
                ? Integer.parseInt(Files.readString(file).strip())
                : 0;
    }

    private Bridge examineBridge(String name) {
        // The name becomes part of a path, so it must not lead out of the directory.
        if (!name.matches("\\w[\\w.-]*")) return Bridge.UNKNOWN;
        Path device = root.resolve("sys/class/net").resolve(name);
        if (Files.notExists(device)) return Bridge.MISSING;
        // Only a Linux bridge lists its ports in `brif`. One of Open vSwitch carries traffic even
        // while its own interface is down.
        if (!Files.isDirectory(device.resolve("brif"))) return Bridge.READY;
        try (var ports = Files.list(device.resolve("brif"))) {
            // The lowest flag is IFF_UP. Ports named vnet*, vif* or tap* belong to guests. A bridge
            // with no other port has no uplink to the network, so it also counts as down.
            boolean isUp =
                    (Long.decode(Files.readString(device.resolve("flags")).strip()) & 1) != 0;
            return isUp
                            && ports.anyMatch(it ->
                                    !String.valueOf(it.getFileName()).matches("(vnet|vif|tap).*"))
                    ? Bridge.READY
                    : Bridge.DOWN;
        } catch (IOException | NumberFormatException unreadable) {
            return Bridge.UNKNOWN;
        }
    }

    /// @throws UncheckedIOException if the mounts or links can't be read
    PathLocation locate(String path) {
        return locations.computeIfAbsent(
                path,
                _ -> {
                    try {
                        return find(Path.of(path));
                    } catch (IOException unreadable) {
                        throw new UncheckedIOException(unreadable);
                    }
                });
    }

    /// Locates a path. One on a hung mount is assumed to exist, and is resolved only up to that mount. Failing instead
    /// would affect every VM, because each VM's files are compared with all mount points.
    private PathLocation find(Path path) throws IOException {
        try {
            return mounts.access(path, () -> resolve(path));
        } catch (MountGuard.HungMountException hung) {
            return new PathLocation(
                    /* exists= */ true, fileSystem(path), List.of(table.resolve(path).toString()));
        }
    }

    /// Follows the links in a path. Of a missing file, the nearest existing directory is resolved instead.
    private PathLocation resolve(Path path) throws IOException {
        Path existing = path;
        while (!FileErrors.exists(existing))
            existing = Objects.requireNonNull(existing.getParent());
        Path real = existing.toRealPath().resolve(existing.relativize(path));
        boolean exists = existing.equals(path);
        var names = new ArrayList<>(List.of(real.toString()));
        if (!exists || !real.startsWith("/dev") || Files.isRegularFile(real))
            return new PathLocation(exists, fileSystem(real), names);
        names.addAll(otherNames(real));
        return new PathLocation(/* exists= */ true, "block", names);
    }

    private String fileSystem(Path path) {
        return table.of(path).map(MountTable.Mount::type).orElse("");
    }

    /// Returns the aliases of a block device. All aliases are read at the first call.
    private List<String> otherNames(Path device) throws IOException {
        if (devices.isEmpty())
            for (String directory : DEVICE_NAMES) {
                if (!Files.isDirectory(root.resolve(directory))) continue;
                try (var links = Files.walk(root.resolve(directory))) {
                    for (Path link : links.filter(Files::exists).toList())
                        devices.computeIfAbsent(link.toRealPath(), _ -> new ArrayList<>())
                                .add(link.toString());
                }
            }
        return devices.getOrDefault(device, List.of());
    }
}
