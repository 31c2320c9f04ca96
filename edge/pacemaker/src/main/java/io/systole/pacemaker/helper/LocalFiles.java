package io.systole.pacemaker.helper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.definition.PathLocation;
import io.systole.control.facts.HostFiles;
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
    private final Map<String, Bridge> bridges = new HashMap<>();
    private final Map<String, PathLocation> locations = new HashMap<>();
    private final Map<Path, String> mounts = new HashMap<>();
    private final Map<Path, List<String>> devices = new HashMap<>();

    /// @param root the directory that holds `proc`, `sys` and `dev`
    LocalFiles(Path root) {
        this.root = root;
    }

    @Override
    public boolean exists(String path) {
        return Files.exists(Path.of(path));
    }

    @Override
    public Bridge bridge(String name) {
        return bridges.computeIfAbsent(name, this::examine);
    }

    private Bridge examine(String name) {
        if (!name.matches("\\w[\\w.-]*")) return Bridge.UNKNOWN;
        Path device = root.resolve("sys/class/net").resolve(name);
        if (!Files.exists(device)) return Bridge.MISSING;
        // A bridge of Open vSwitch carries traffic even while its own interface is down.
        if (!Files.isDirectory(device.resolve("brif"))) return Bridge.READY;
        try (var ports = Files.list(device.resolve("brif"))) {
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

    private PathLocation find(Path path) throws IOException {
        Path existing = path;
        while (!Files.exists(existing)) existing = Objects.requireNonNull(existing.getParent());
        Path real = existing.toRealPath().resolve(existing.relativize(path));
        boolean exists = existing.equals(path);
        var names = new ArrayList<>(List.of(real.toString()));
        if (!exists || !real.startsWith("/dev") || Files.isRegularFile(real))
            return new PathLocation(exists, fileSystem(real), names);
        names.addAll(otherNames(real));
        return new PathLocation(true, "block", names);
    }

    private String fileSystem(Path real) throws IOException {
        if (mounts.isEmpty())
            for (String line :
                    new String(Files.readAllBytes(root.resolve("proc/self/mounts")), UTF_8)
                            .split("\n", -1)) {
                String[] fields = line.split(" ", -1);
                if (fields.length > 2)
                    mounts.put(Path.of(fields[1].replace("\\040", " ")), fields[2]);
            }
        for (Path parent = real; parent != null; parent = parent.getParent())
            if (mounts.containsKey(parent)) return mounts.get(parent);
        return "";
    }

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
