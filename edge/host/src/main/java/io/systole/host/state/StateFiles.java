package io.systole.host.state;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.StateCopy;
import io.systole.host.files.FileErrors;
import io.systole.host.files.MountTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.List;
import java.util.Optional;

/// Copies one guest's TPM state and UEFI variables between this host and their [SavedState]. A file is replaced atomically, and
/// keeps its mtime. [StateKeeper] decides when that happens.
///
/// A *local* file is the one that libvirt uses on this host. Its *copy* is on shared storage, in a directory named after
/// the guest's UUID.
final class StateFiles {
    private final String uuid;
    private final StateCopy copy;

    /// The directory on shared storage that has a subdirectory for each guest.
    private final Path sharedDirectory;

    private final List<StateFile> files;

    /// @param domain gives the UUID and the files
    StateFiles(Definition domain, StateCopy copy) {
        this.uuid = domain.uuid();
        this.copy = copy;
        this.sharedDirectory = Path.of(copy.directory());
        this.files = StateFile.of(domain, copy);
    }

    /// Opens the copies. Returns empty if the guest has never had any, for example because it is a new clone of another
    /// guest.
    ///
    /// @param owners refuses a directory that anybody but root can write to
    /// @throws IOException if they are lost
    private Optional<SavedState> open(OwnerCheck owners) throws IOException {
        Optional<SavedState> saved =
                SavedState.open(sharedDirectory, uuid, /* creates= */ false, owners);
        if (saved.isPresent() && !saved.get().isBlank()) return saved;
        if (saved.isPresent()) saved.get().close();
        if (!isExpected()) return Optional.empty();
        throw new IOException(
                "%s is %s; restore it from a backup, or give the state up with systole edit VM --sync --reset-tpm --reset-nvram"
                        .formatted(
                                sharedDirectory.resolve(uuid),
                                saved.isEmpty() ? "missing" : "empty"));
    }

    /// Returns whether copies must exist, so that their absence is a loss. The definition says so by naming the guest's
    /// UUID. The definitions of earlier releases name none; then only a TPM state on this host shows that the guest is not
    /// new.
    private boolean isExpected() throws IOException {
        if (!copy.uuid().isEmpty()) return copy.uuid().equals(uuid);
        // libvirt's default path contains the UUID, so a file there belongs to this very guest.
        for (StateFile file : files)
            if (file.isTpm()
                    && file.local().toString().contains(uuid)
                    && FileErrors.exists(file.local())) return true;
        return false;
    }

    /// Checks the copies, and changes nothing.
    ///
    /// @throws IOException if [#restore] would fail because of the copies
    void verify(OwnerCheck owners) throws IOException {
        Optional<SavedState> opened = open(owners);
        if (opened.isEmpty()) return;
        try (SavedState saved = opened.get()) {
            for (StateFile file : files) saved.usableCopy(file);
        }
    }

    /// Restores the files. Nothing is changed unless all copies are usable.
    void restore(MountTable mounts) throws IOException {
        Optional<SavedState> opened = open(new OwnerCheck());
        if (opened.isEmpty()) return;
        try (SavedState saved = opened.get()) {
            // This first pass throws if a copy is unusable.
            for (StateFile file : files) saved.usableCopy(file);
            for (StateFile file : files) {
                boolean hasCopy = saved.usableCopy(file).isPresent();
                // A file on shared storage is restored only if it is missing, because the source
                // host of a migration may be using it.
                boolean isShared =
                        mounts.of(file.local()).filter(MountTable.Mount::isShared).isPresent();
                if (hasCopy && (!isShared || Files.notExists(file.local()))) restore(file, saved);
                else if (!hasCopy && saved.isReset(file)) discard(file, saved);
            }
        }
    }

    /// Replaces the local file by its copy, even if the local file is newer, because it may be blank. A newer file is kept
    /// as `NAME.unsaved`, because it may also hold the state from before a crash.
    private static void restore(StateFile file, SavedState saved) throws IOException {
        GuardedDirectory storage = saved.directory();
        try (var host =
                GuardedDirectory.walkTo(file.localDirectory(), /* creates= */ true).orElseThrow()) {
            Optional<PosixFileAttributes> local = host.file(file.localName());
            if (local.isPresent() && isSame(file, host, storage)) return;
            if (local.isPresent() && isNewer(local.get(), storage.file(file.name())))
                storage.replace(file.name() + ".unsaved", host, file.localName());
            // Without dynamic_ownership, libvirt does not hand the file to QEMU's user.
            FileAccess access =
                    local.isPresent()
                            ? FileAccess.of(local.get())
                            : saved.access(file)
                                    .orElse(FileAccess.of(host.attributes()).forOwnerOnly());
            try (var restored = host.copy(storage, file.name())) {
                access.applyTo(restored.view());
                restored.commit(file.localName());
            }
        }
    }

    /// Removes a local file whose state an operator has reset, so that libvirt makes a new one. The file is kept as
    /// `NAME.unsaved`.
    private static void discard(StateFile file, SavedState saved) throws IOException {
        Optional<GuardedDirectory> opened =
                GuardedDirectory.walkTo(file.localDirectory(), /* creates= */ false);
        if (opened.isEmpty()) return;
        try (GuardedDirectory host = opened.get()) {
            if (host.file(file.localName()).isEmpty()) return;
            saved.directory().replace(file.name() + ".unsaved", host, file.localName());
            host.delete(file.localName());
            if (!file.isTpm() || !host.path().startsWith("/var/lib/libvirt/swtpm")) return;
            // libvirt gives a TPM its keys and certificates only if this directory is new.
            host.delete(".lock");
            host.deleteIfEmpty();
        }
    }

    /// Returns whether each existing copy has the same content as its local file.
    boolean matchesCopies() throws IOException {
        Optional<SavedState> opened = open(new OwnerCheck());
        if (opened.isEmpty()) return true;
        try (SavedState saved = opened.get()) {
            for (StateFile file : files) {
                if (saved.usableCopy(file).isEmpty()) continue;
                try (var host = localDirectory(file)) {
                    if (!isSame(file, host, saved.directory())) return false;
                }
            }
        }
        return true;
    }

    /// Keeps the present copies as `NAME.kept`, out of the reach of later saves.
    void keepCopies() throws IOException {
        try (SavedState saved = SavedState.openOrCreate(sharedDirectory, uuid)) {
            GuardedDirectory storage = saved.directory();
            for (StateFile file : files) {
                String kept = file.name() + ".kept";
                if (saved.usableCopy(file).isPresent()
                        && (storage.file(kept).isEmpty()
                                || !storage.checksum(kept).equals(storage.checksum(file.name()))))
                    storage.replace(kept, storage, file.name());
            }
        }
    }

    /// Saves each file that differs from its copy. If one fails, the others are still saved, and the first failure is
    /// thrown.
    ///
    /// @param isRunning whether the guest runs here. If not, it may have run elsewhere since, so only newer files are saved
    void save(boolean isRunning) throws IOException {
        try (SavedState saved = SavedState.openOrCreate(sharedDirectory, uuid)) {
            Optional<IOException> failure = Optional.empty();
            for (StateFile file : files)
                try {
                    if (isRunning || FileErrors.exists(file.local())) save(file, saved, isRunning);
                } catch (IOException unsaved) {
                    failure = failure.or(() -> Optional.of(unsaved));
                }
            if (failure.isPresent()) throw failure.get();
            saved.noteInUse();
        }
    }

    /// Saves one file. For an operator's recovery, the copy that is replaced is kept as `NAME.previous`, and the guest's
    /// very first copy as `NAME.first`.
    private static void save(StateFile file, SavedState saved, boolean isRunning)
            throws IOException {
        GuardedDirectory storage = saved.directory();
        String name = file.name();
        try (var host = localDirectory(file)) {
            PosixFileAttributes local =
                    host.file(file.localName())
                            .orElseThrow(() -> new IOException(file.local() + " is missing"));
            Optional<PosixFileAttributes> former = storage.file(name).filter(it -> it.size() > 0);
            if (former.isEmpty() || !isSame(file, host, storage)) {
                // The file of a stopped guest is not saved if it is empty, no newer than the copy,
                // or given up by an operator.
                if (!isRunning
                        && (local.size() == 0
                                || !isNewer(local, former)
                                || saved.isResetAfter(file, local))) return;
                try (var newer = storage.copy(host, file.localName())) {
                    if (newer.isEmpty()) throw new IOException(file.local() + " is empty");
                    if (former.isPresent()) storage.replace(name + ".previous", storage, name);
                    // If the storage has hung meanwhile, another host may have the guest by now.
                    if (!isRunning && !isNewer(local, storage.file(name))) return;
                    newer.commit(name);
                }
            }
            if (storage.file(name + ".first").isEmpty())
                storage.replace(name + ".first", storage, name);
            saved.noteSaved(file, FileAccess.of(local));
        }
    }

    /// Gives up a saved state, so that the guest gets a new one at its next start.
    ///
    /// @param name `tpm` or `nvram`
    void reset(String name) throws IOException {
        try (SavedState saved = SavedState.openOrCreate(sharedDirectory, uuid)) {
            saved.reset(name);
        }
    }

    private static GuardedDirectory localDirectory(StateFile file) throws IOException {
        return GuardedDirectory.walkTo(file.localDirectory(), /* creates= */ false)
                .orElseThrow(() -> new IOException(file.local() + " is missing"));
    }

    private static boolean isSame(StateFile file, GuardedDirectory host, GuardedDirectory storage)
            throws IOException {
        return host.checksum(file.localName()).equals(storage.checksum(file.name()));
    }

    /// Whether the local file is newer than its copy. A missing or empty copy counts as older.
    private static boolean isNewer(PosixFileAttributes local, Optional<PosixFileAttributes> saved) {
        return saved.filter(it -> it.size() > 0)
                .map(it -> local.lastModifiedTime().compareTo(it.lastModifiedTime()) > 0)
                .orElse(true);
    }
}
