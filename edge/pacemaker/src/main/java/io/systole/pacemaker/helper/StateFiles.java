package io.systole.pacemaker.helper;

import io.systole.control.definition.Definition;
import io.systole.control.definition.HostUse;
import io.systole.control.definition.StateCopy;
import io.systole.pacemaker.tools.FileStamp;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Copies a guest's TPM state and UEFI variables between this host and their [StateCopy] on shared storage. A file is replaced
/// atomically and keeps its mtime. The first copy stays as `NAME.first`, and the one before the last as `NAME.previous`.
///
/// @param domain gives the UUID and the files
public record StateFiles(Definition domain, StateCopy copy) {
    private List<HostUse> files() {
        return domain.stateFiles().stream().filter(copy::includes).toList();
    }

    private Path saved(HostUse file) {
        return Path.of(copy.of(file, domain));
    }

    /// Restores the files before a start and saves them after a stop, for libvirt's hook.
    public static void onEvent(String event, Definition domain) throws IOException {
        if (domain.stateCopy().isEmpty()) return;
        var files = new StateFiles(domain, domain.stateCopy().get());
        if (event.equals("prepare")) files.restore(new LocalFiles(Path.of("/")));
        if (event.equals("release")) files.save(false);
    }

    /// Makes the first copy, for `systole add` and `systole edit`.
    public static void begin(Definition definition, Programs programs) throws IOException {
        StateCopy copy =
                definition
                        .stateCopy()
                        .orElseThrow(() ->
                                new IOException("the definition names no directory for its state"));
        Files.createDirectories(Path.of(copy.directory()), rights("rwx------"));
        var guests = new LibvirtGuests(programs, Path.of("/"));
        var guest =
                guests.running(definition.hypervisor(), List.of(definition.name()))
                        .get(definition.name());
        if (guest == null || guest.isInTransit()) {
            new StateFiles(definition, copy).save(false);
            return;
        }
        new StateFiles(guest.xml(), copy).save(true);
        guests.note(definition.hypervisor(), definition.name(), copy);
    }

    /// @return the stamps of the local files, which show whether they have changed
    List<Optional<FileStamp>> stamps() throws IOException {
        var stamps = new ArrayList<Optional<FileStamp>>();
        for (HostUse file : files()) stamps.add(FileStamp.of(Path.of(file.source())));
        return stamps;
    }

    /// @param isRunning whether the guest runs here. If not, it may have run elsewhere since, so only newer files are saved
    void save(boolean isRunning) throws IOException {
        requireDirectory();
        for (HostUse file : files()) {
            Path local = Path.of(file.source());
            Path saved = saved(file);
            if (!Files.exists(local)
                    || isSame(local, saved)
                    || !(isRunning || isNewer(local, saved))) continue;
            Files.createDirectories(saved.resolveSibling(""), rights("rwx------"));
            if (Files.exists(saved)) replace(saved, beside(saved, "previous"));
            replace(local, saved);
            if (!Files.exists(beside(saved, "first"))) replace(saved, beside(saved, "first"));
        }
    }

    /// Restores the saved files. A newer local file is not used, because it may be blank. It is kept as `NAME.unsaved`, because
    /// it may also hold the state from before a crash.
    void restore(LocalFiles host) throws IOException {
        requireDirectory();
        for (HostUse file : files()) {
            Path local = Path.of(file.source());
            Path saved = saved(file);
            if (!Files.exists(saved) || isSame(saved, local)) continue;
            if (Files.exists(local)) {
                // On shared storage, the source host of a migration is using the file.
                if (host.locate(file.source()).isSharedFileSystem()) continue;
                if (isNewer(local, saved)) replace(local, beside(saved, "unsaved"));
            }
            // libvirt hands the files to the users that run QEMU and swtpm.
            Files.createDirectories(local.resolveSibling(""), rights("rwx--x--x"));
            replace(saved, local);
        }
    }

    private void requireDirectory() throws IOException {
        if (!Files.isDirectory(Path.of(copy.directory())))
            throw new IOException(copy.directory() + " is missing");
    }

    private static boolean isSame(Path existing, Path other) throws IOException {
        return Files.exists(other) && Files.mismatch(existing, other) < 0;
    }

    private static boolean isNewer(Path existing, Path other) throws IOException {
        return !Files.exists(other)
                || Files.getLastModifiedTime(existing).compareTo(Files.getLastModifiedTime(other))
                        > 0;
    }

    private static Path beside(Path file, String suffix) {
        return file.resolveSibling(file.getFileName() + "." + suffix);
    }

    private static FileAttribute<Set<PosixFilePermission>> rights(String text) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text));
    }

    /// Copies a file atomically. QEMU changes the UEFI variables in place, so the source is read until two readings agree.
    private static void replace(Path source, Path target) throws IOException {
        FileTime time;
        byte[] content;
        do {
            time = Files.getLastModifiedTime(source);
            content = Files.readAllBytes(source);
        } while (!Arrays.equals(content, Files.readAllBytes(source)));
        // A file that is being created holds no state yet.
        if (content.length == 0) return;
        Path directory = target.resolveSibling("");
        Path temporary = Files.createTempFile(directory, ".systole", "");
        try {
            Files.write(temporary, content, StandardOpenOption.SYNC, StandardOpenOption.WRITE);
            Files.setLastModifiedTime(temporary, time);
            Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
            try (var entries = FileChannel.open(directory)) {
                entries.force(true);
            }
        } finally {
            Files.deleteIfExists(temporary);
        }
    }
}
