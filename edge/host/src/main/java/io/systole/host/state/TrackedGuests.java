package io.systole.host.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.guest.definition.Definition;
import io.systole.host.files.FileErrors;
import io.systole.host.files.LibvirtRunDirectory;
import io.systole.host.files.MountGuard.Access;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Remembers, until the host reboots, the guests whose local TPM state and UEFI variables were restored from their state
/// copy. Only the files of these *tracked* guests may replace the copy: a guest that was started without libvirt's hook may
/// have blank files. [StateKeeper] does the saving and restoring.
///
/// Each tracked guest has a *mark*, a file named after its UUID. The mark is empty after a restore, and then holds the id
/// of the QEMU process. From the guest's stop until its files are saved, it says `stopped`.
final class TrackedGuests {
    private static final String STOPPED = "stopped";

    private final HelperDirectories directories;
    private final Path libvirtRunDirectory;

    TrackedGuests(Path root) {
        this.directories = new HelperDirectories(root);
        this.libvirtRunDirectory = LibvirtRunDirectory.of(root, "qemu:///system").path();
    }

    /// Returns the id of the guest's QEMU process, or empty if it has ended.
    Optional<String> process(Definition guest) throws IOException {
        return read(libvirtRunDirectory.resolve(guest.name() + ".pid"));
    }

    void noteRestored(Definition domain) throws IOException {
        HelperDirectories.write(mark(domain.uuid()), "");
    }

    void noteRunning(Definition guest, String process) throws IOException {
        if (!read(mark(guest.uuid())).equals(Optional.of(process)))
            HelperDirectories.write(mark(guest.uuid()), process);
    }

    /// @return whether the guest was tracked
    boolean noteStopped(Definition domain) throws IOException {
        if (!FileErrors.exists(mark(domain.uuid()))) return false;
        HelperDirectories.write(mark(domain.uuid()), STOPPED);
        return true;
    }

    void forget(Definition domain) throws IOException {
        Files.deleteIfExists(mark(domain.uuid()));
    }

    /// Returns whether this QEMU process has started with restored files. A mark with another id is from an earlier run.
    boolean isTracked(Definition guest, String process) throws IOException {
        return read(mark(guest.uuid()))
                .filter(it -> it.isEmpty() || it.equals(process))
                .isPresent();
    }

    /// Returns whether the save after the guest's last stop has not succeeded.
    boolean isUnsaved(Definition domain) throws IOException {
        return read(mark(domain.uuid())).filter(STOPPED::equals).isPresent();
    }

    /// Runs an action while no other process runs one for this guest.
    <T> T exclusively(Definition domain, Access<T> action) throws IOException {
        return directories.exclusively("guests/" + mark(domain.uuid()).getFileName(), action);
    }

    /// Deletes the locks of untracked guests that no process has taken for a day.
    void deleteUnusedLocks() throws IOException {
        Instant limit = Instant.now().minus(Duration.ofDays(1));
        for (Path file : FileErrors.list(directories.untilReboot("guests"))) {
            String name = String.valueOf(file.getFileName());
            if (name.endsWith(".lock")
                    && !FileErrors.exists(mark(name.replace(".lock", "")))
                    && Files.getLastModifiedTime(file).toInstant().isBefore(limit))
                Files.deleteIfExists(file);
        }
    }

    private Path mark(String uuid) throws IOException {
        if (!uuid.matches("[\\w-]+")) throw new IOException("the domain has no valid UUID");
        return directories.untilReboot("guests").resolve(uuid);
    }

    private static Optional<String> read(Path file) throws IOException {
        try {
            return Optional.of(new String(Files.readAllBytes(file), UTF_8).strip());
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
    }
}
