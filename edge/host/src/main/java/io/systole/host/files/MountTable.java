package io.systole.host.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.guest.definition.PathLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// The mounts of this host at one moment. It finds the mount of a path without touching a mount that may hang. Thread-safe.
public final class MountTable {
    /// The most symbolic links that are followed in one path, as in Linux.
    private static final int MAX_LINKS = 40;

    /// @param source such as `nas:/vms`
    public record Mount(String source, Path directory, String type) {
        private static final Pattern BY_DAEMON = Pattern.compile("fuse(blk|\\..*)?|autofs");

        public boolean isShared() {
            return PathLocation.isSharedFileSystem(type);
        }

        /// Returns whether each access waits for a server or a daemon, which may not answer.
        public boolean mayHang() {
            return isShared() || BY_DAEMON.matcher(type).matches();
        }
    }

    private final Map<Path, Mount> mounts = new HashMap<>();
    private final Map<Path, Path> resolved = new ConcurrentHashMap<>();

    /// @param root the directory that holds `proc`
    public MountTable(Path root) throws IOException {
        String table = new String(Files.readAllBytes(root.resolve("proc/self/mounts")), UTF_8);
        for (String line : table.split("\n", -1)) {
            String[] fields = line.split(" ", -1);
            if (fields.length < 3) continue;
            // The fields are source, directory and type. The kernel writes a space in them as an
            // octal escape.
            Path directory = Path.of(fields[1].replace("\\040", " "));
            mounts.put(directory, new Mount(fields[0].replace("\\040", " "), directory, fields[2]));
        }
    }

    public boolean contains(Mount mount) {
        return mount.equals(mounts.get(mount.directory()));
    }

    /// Returns the mount that holds a path, which need not exist.
    public Optional<Mount> of(Path path) {
        return innermostMount(resolve(path));
    }

    /// Resolves the links in a path, up to the first mount that may hang.
    public Path resolve(Path path) {
        return resolved.computeIfAbsent(path, this::followLinks);
    }

    private Optional<Mount> innermostMount(Path path) {
        for (Path parent = path; parent != null; parent = parent.getParent())
            if (mounts.containsKey(parent)) return Optional.of(mounts.get(parent));
        return Optional.empty();
    }

    private Path followLinks(Path path) {
        var names = new ArrayDeque<Path>();
        path.forEach(names::add);
        Path current = Path.of("/");
        for (int links = 0; !names.isEmpty(); ) {
            current = current.resolve(names.remove()).normalize();
            // Past the limit, or on a mount that may hang, a name is taken as it is.
            if (links == MAX_LINKS || innermostMount(current).filter(Mount::mayHang).isPresent())
                continue;
            Optional<Path> target = linkTarget(current);
            if (target.isEmpty()) continue;
            links++;
            for (int i = target.get().getNameCount() - 1; i >= 0; i--)
                names.addFirst(target.get().getName(i));
            current =
                    Objects.requireNonNull(
                            target.get().isAbsolute() ? current.getRoot() : current.getParent());
        }
        return current;
    }

    /// Returns the target if the path is a link. An error is ignored here, because the access that follows meets it too.
    private static Optional<Path> linkTarget(Path path) {
        try {
            return Files.isSymbolicLink(path)
                    ? Optional.of(Files.readSymbolicLink(path))
                    : Optional.empty();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }
}
