package io.systole.host.state;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.StateCopy;
import io.systole.host.files.FileErrors;
import io.systole.host.files.FileStamp;
import io.systole.host.files.MountGuard;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Saves and restores the TPM state and UEFI variables of this host's guests. Thread-safe.
///
/// libvirt's hook calls [#restore] before a guest starts and [#release] after it has stopped; in between, `StateSaver`
/// calls [#saveRunning]. A guest that was started without the hook may have blank files. So only guests whose files stem
/// from their state copy, the *tracked* guests, may replace that copy; [TrackedGuests] remembers which.
public final class StateKeeper {
    @FunctionalInterface
    private interface Action {
        void run(StateFiles files) throws IOException;
    }

    private final TrackedGuests tracked;
    private final MountGuard mounts;
    private final OwnerCheck owners = new OwnerCheck();

    /// @param root the directory that holds `run`
    public StateKeeper(Path root, MountGuard mounts) {
        this.tracked = new TrackedGuests(root);
        this.mounts = mounts;
    }

    /// Restores the files before a start or an arrival.
    public void restore(Definition domain, StateCopy copy) throws IOException {
        withGuestLock(
                domain,
                copy,
                files -> {
                    // If the save after the last stop has failed, the local files may be the newest
                    // state.
                    if (tracked.isUnsaved(domain)) files.save(/* isRunning= */ false);
                    tracked.forget(domain);
                    files.restore(mounts.table());
                    tracked.noteRestored(domain);
                });
    }

    /// Saves the files after a stop or a departure. An untracked guest is skipped: libvirt also reports the end of a start
    /// that [#restore] has refused.
    public void release(Definition domain, StateCopy copy) throws IOException {
        if (!tracked.noteStopped(domain)) return;
        withGuestLock(
                domain,
                copy,
                files -> {
                    files.save(/* isRunning= */ false);
                    tracked.forget(domain);
                });
    }

    /// Saves the files of a running guest.
    ///
    /// @return false if the guest was started without the hook, and its files differ from the copies. The copies are then
    ///     kept
    public boolean saveRunning(Definition guest, StateCopy copy) throws IOException {
        var files = new StateFiles(guest, copy);
        return onStorage(
                copy.directory(),
                () -> {
                    Optional<String> process = tracked.process(guest);
                    // Without a process the guest has ended, so it is not saved as running.
                    if (process.isEmpty()) return true;
                    if (!tracked.isTracked(guest, process.get()) && !files.matchesCopies()) {
                        tracked.forget(guest);
                        // The guest may have blank files. After a migration its new host would
                        // save them over the copies, so these are protected now.
                        files.keepCopies();
                        return false;
                    }
                    tracked.noteRunning(guest, process.get());
                    files.save(/* isRunning= */ true);
                    return true;
                });
    }

    /// Makes the copies from this host's files, because an operator says so.
    ///
    /// @param isRunning whether the guest runs here. If not, only newer files are saved
    public void adopt(Definition domain, StateCopy copy, boolean isRunning) throws IOException {
        withGuestLock(
                domain,
                copy,
                files -> {
                    createStateDirectory(copy);
                    files.save(isRunning);
                    if (isRunning) tracked.noteRestored(domain);
                });
    }

    public void deleteUnusedLocks() throws IOException {
        tracked.deleteUnusedLocks();
    }

    /// Gives up the saved `tpm` or `nvram` of a stopped guest, which gets a new one at its next start.
    public void reset(Definition domain, StateCopy copy, String name) throws IOException {
        if (!name.matches("tpm|nvram"))
            throw new IOException("'%s' is neither tpm nor nvram".formatted(name));
        withGuestLock(
                domain,
                copy,
                files -> {
                    createStateDirectory(copy);
                    files.reset(name);
                });
    }

    /// @throws IOException if [#restore] would fail because of the copies
    public void verify(Definition domain, StateCopy copy) throws IOException {
        onStorage(
                copy.directory(),
                () -> {
                    new StateFiles(domain, copy).verify(owners);
                    return domain;
                });
    }

    /// Returns the stamps of the local files, which show whether they have changed. Files on a mount that may hang are left out.
    public List<Optional<FileStamp>> stamps(Definition guest, StateCopy copy) throws IOException {
        var stamps = new ArrayList<Optional<FileStamp>>();
        for (var file : guest.stateFiles())
            if (copy.includes(file) && !mounts.mayHang(Path.of(file.source())))
                stamps.add(FileStamp.of(Path.of(file.source())));
        return stamps;
    }

    /// Checks that copies can be kept in a directory, which need not exist. It leaves nothing behind.
    ///
    /// @return the owner of the files that root creates there
    public String tryDirectory(Path top) throws IOException {
        return onStorage(
                top.toString(),
                () -> {
                    if (GuardedDirectory.exists(top))
                        try (var directory = GuardedDirectory.open(top)) {
                            new OwnerCheck().requirePrivate(directory);
                            return directory.ownerOfNewFiles();
                        }
                    Path parent = top;
                    while (!FileErrors.exists(parent))
                        parent = Objects.requireNonNull(parent.getParent());
                    Path trial = Files.createTempDirectory(parent, ".systole");
                    try (var directory = GuardedDirectory.open(trial)) {
                        new OwnerCheck().requirePrivate(directory);
                        return directory.ownerOfNewFiles();
                    } finally {
                        Files.delete(trial);
                    }
                });
    }

    private static void createStateDirectory(StateCopy copy) throws IOException {
        Path stateDirectory = Path.of(copy.directory());
        if (!GuardedDirectory.exists(stateDirectory))
            HelperDirectories.createDirectory(stateDirectory);
    }

    /// Runs an action under the guest's lock. A save after a stop may outlast the hook, and must end before the next
    /// restore begins.
    private void withGuestLock(Definition domain, StateCopy copy, Action action)
            throws IOException {
        tracked.exclusively(
                domain,
                () ->
                        onStorage(
                                copy.directory(),
                                () -> {
                                    action.run(new StateFiles(domain, copy));
                                    return domain;
                                }));
    }

    /// Runs an access to the state directory. If a network file system denies it, the exception says how to grant it.
    /// An access must return a value, so those without a result return their domain.
    private <T> T onStorage(String directory, MountGuard.Access<T> access) throws IOException {
        Path stateDirectory = Path.of(directory);
        try {
            return mounts.access(stateDirectory, access);
        } catch (AccessDeniedException refused) {
            var mount = mounts.table().of(stateDirectory).filter(it -> it.mayHang());
            if (mount.isEmpty()) throw refused;
            // The source of an NFS mount is `SERVER:/PATH`.
            String[] export = mount.get().source().split(":(?=/)", 2);
            Path below = mount.get().directory().relativize(mounts.table().resolve(stateDirectory));
            throw new IOException(
                    "root has no access to %s, as on NFS with root_squash; on %s, run install -d -o nobody -m 700 %3$s && chown -R nobody %3$s"
                            .formatted(
                                    directory,
                                    export.length == 2
                                            ? export[0]
                                            : "the file server, with its own path",
                                    export.length == 2
                                            ? Path.of(export[1]).resolve(below)
                                            : stateDirectory),
                    refused);
        }
    }
}
