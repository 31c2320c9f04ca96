package io.systole.host.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DefinitionCopy;
import io.systole.control.guest.facts.DefinitionPrecheck;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.host.files.FileStamp;
import io.systole.host.files.MountGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Reads and caches this host's copies of VM definitions. A file is read again only when it has changed. Thread-safe.
public final class LocalDefinitions {
    /// The largest definition, in bytes. A VM's parameter may name a disk image by mistake.
    private static final int MAX_LENGTH = 1 << 20;

    /// A copy of a definition, and its parsed form for the prechecks.
    public record Entry(DefinitionCopy copy, DefinitionPrecheck check) {}

    /// How long [#recent] trusts a file on a mount that may hang.
    private static final Duration RECENT = Duration.ofSeconds(5);

    /// An entry, with the stamps of the definition and of its list of versions, and the time at which they were last
    /// compared.
    private record Cached(FileStamp file, Optional<FileStamp> versions, Entry entry, Instant at) {}

    private final MountGuard mounts;
    private final Map<String, Cached> cache = new ConcurrentHashMap<>();

    public LocalDefinitions(MountGuard mounts) {
        this.mounts = mounts;
    }

    /// Returns empty if the file is missing.
    public Optional<Entry> of(Guest vm) throws IOException {
        return read(vm.definition().orElse(""), Definition.Kind.of(vm.kind()));
    }

    /// Like [#of], for a caller that asks each second. For a file on shared storage the result may be a few seconds old, and
    /// older while that storage hangs.
    public Optional<Entry> recent(Guest vm) throws IOException {
        String file = vm.definition().orElse("");
        Cached known = cache.get(file);
        if (known == null || !mounts.mayHang(Path.of(file))) return of(vm);
        try {
            return Duration.between(known.at, Instant.now()).abs().compareTo(RECENT) < 0
                    ? Optional.of(known.entry)
                    : of(vm);
        } catch (MountGuard.HungMountException hung) {
            return Optional.of(known.entry);
        }
    }

    public Optional<Entry> read(String file, Definition.Kind kind) throws IOException {
        return mounts.access(Path.of(file), () -> load(file, kind));
    }

    /// Forgets all other files.
    public void retain(Set<String> files) {
        cache.keySet().retainAll(files);
    }

    private Optional<Entry> load(String file, Definition.Kind kind) throws IOException {
        Path versions = Path.of(DefinitionCopy.versionsFile(file));
        Optional<FileStamp> stamp = FileStamp.of(Path.of(file));
        if (stamp.isEmpty()) {
            cache.remove(file);
            return Optional.empty();
        }
        Optional<FileStamp> versionsStamp = FileStamp.of(versions);
        Cached known = cache.get(file);
        if (known != null
                && known.file.equals(stamp.get())
                && known.versions.equals(versionsStamp)) {
            cache.put(file, new Cached(known.file, versionsStamp, known.entry, Instant.now()));
            return Optional.of(known.entry);
        }
        // A writer replaces the version list before the definition. Reading in the opposite order
        // ensures that the list includes the definition that was read.
        byte[] content = content(Path.of(file));
        String list = FileStamp.of(versions).isEmpty() ? "" : new String(content(versions), UTF_8);
        var copy =
                new DefinitionCopy(
                        new String(content, UTF_8),
                        DefinitionCopy.digest(content),
                        stamp.get().modified().toInstant(),
                        DefinitionCopy.parseVersions(list));
        var entry = new Entry(copy, new DefinitionPrecheck(kind, copy.text()));
        cache.put(file, new Cached(stamp.get(), versionsStamp, entry, Instant.now()));
        return Optional.of(entry);
    }

    private static byte[] content(Path file) throws IOException {
        try (var input = Files.newInputStream(file)) {
            byte[] content = input.readNBytes(MAX_LENGTH + 1);
            if (content.length > MAX_LENGTH)
                throw new IOException(file + " is too large for a definition");
            return content;
        }
    }
}
