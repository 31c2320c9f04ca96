package io.systole.host.state;

import io.systole.control.guest.definition.StateFormat;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The directory on shared storage with the copies of one guest's state files.
///
/// | file | content |
/// |---|---|
/// | `tpm`, `nvram` | the copies |
/// | `NAME.first`, `NAME.previous` | the first copy, and the one before the last |
/// | `NAME.unsaved`, `NAME.kept` | a local file that a restore has replaced, and a copy that is protected from later saves |
/// | `NAME.before-reset` | the copy that an operator has given up |
/// | `manifest` | lines of `NAME.KEY=VALUE`: that a copy was made or was reset, its format, and the owner of the original |
final class SavedState implements Closeable {
    private static final String MANIFEST = "manifest";
    private static final String STATUS = ".status";
    private static final String SAVED = "saved";
    private static final String RESET = "reset";

    private final GuardedDirectory directory;
    private final Map<String, String> manifest = new TreeMap<>();
    private final boolean hasManifest;
    private final boolean isBlank;

    private SavedState(GuardedDirectory directory) throws IOException {
        this.directory = directory;
        hasManifest = directory.file(MANIFEST).isPresent();
        if (hasManifest)
            for (String line : directory.readText(MANIFEST).lines().toList()) {
                String[] pair = line.split("=", 2);
                if (pair.length < 2)
                    throw new IOException(directory.path(MANIFEST) + " is damaged; delete it");
                manifest.put(pair[0], pair[1]);
            }
        // Earlier releases wrote copies without a manifest.
        boolean isUsed = hasManifest;
        for (String name : List.of("tpm", "nvram", "tpm.first", "nvram.first"))
            isUsed |= directory.entry(name).isPresent();
        isBlank = !isUsed;
    }

    /// Returns empty if the guest has no directory.
    ///
    /// @param top     the directory of all guests
    /// @param creates whether a missing directory of the guest is created
    static Optional<SavedState> open(Path top, String uuid, boolean creates, OwnerCheck owners)
            throws IOException {
        if (!uuid.matches("[\\w-]+")) throw new IOException("the domain has no valid UUID");
        Optional<GuardedDirectory> own;
        try (var all = GuardedDirectory.open(top)) {
            owners.requirePrivate(all);
            own = all.directory(uuid);
            if (own.isEmpty() && creates) {
                all.createDirectory(uuid, "rwx------");
                own = all.directory(uuid);
            }
        }
        if (own.isEmpty()) return Optional.empty();
        try {
            owners.requirePrivate(own.get());
            return Optional.of(new SavedState(own.get()));
        } catch (IOException refused) {
            own.get().close();
            throw refused;
        }
    }

    static SavedState openOrCreate(Path top, String uuid) throws IOException {
        return open(top, uuid, /* creates= */ true, new OwnerCheck())
                .orElseThrow(() -> new NoSuchFileException(top.resolve(uuid).toString()));
    }

    GuardedDirectory directory() {
        return directory;
    }

    /// Returns whether nothing shows that Systole has ever used this directory.
    boolean isBlank() {
        return isBlank;
    }

    /// Returns whether a copy should exist. Earlier releases wrote no manifest, so if it has no entry, the
    /// file `NAME.first` is the evidence.
    private boolean wasSaved(String name) throws IOException {
        String status = manifest.get(name + STATUS);
        return status == null ? directory.file(name + ".first").isPresent() : status.equals(SAVED);
    }

    /// Returns whether the operator has given this state up, and no new one is saved yet.
    boolean isReset(StateFile file) {
        return RESET.equals(manifest.get(file.name() + STATUS));
    }

    /// Returns whether a local file holds the state that the operator has given up: the state is reset, and the file is not
    /// newer than the manifest, which recorded the reset.
    boolean isResetAfter(StateFile file, PosixFileAttributes local) throws IOException {
        return isReset(file)
                && directory
                        .file(MANIFEST)
                        .filter(it ->
                                it.lastModifiedTime().compareTo(local.lastModifiedTime()) >= 0)
                        .isPresent();
    }

    /// Returns the attributes of the copy, or empty if there has been none yet.
    ///
    /// @throws IOException if it is lost or unreadable, or does not fit the domain
    Optional<PosixFileAttributes> usableCopy(StateFile file) throws IOException {
        Optional<PosixFileAttributes> copy = directory.file(file.name());
        if (copy.isEmpty() && !wasSaved(file.name())) return copy;
        Path path = directory.path(file.name());
        if (copy.isEmpty() || directory.head(file.name(), 1).length == 0)
            throw new IOException(
                    "%s is %s; restore it from the copies beside it or from a backup, or give it up with %s"
                            .formatted(
                                    path,
                                    copy.isEmpty() ? "missing" : "empty",
                                    file.resetCommand()));
        StateFormat saved = format(file);
        if (saved.conflictsWith(file.format()) || !fitsFirmware(file, saved, copy.get().size()))
            throw new IOException(
                    "%s holds %s, but the domain needs %s; undo that change, or give it up with %s"
                            .formatted(
                                    path,
                                    saved.describe(),
                                    file.format().describe(),
                                    file.resetCommand()));
        return copy;
    }

    /// Returns the format of the copy. That of a TPM is in the manifest; UEFI variables in qcow2 begin with the bytes
    /// `QFI`.
    private StateFormat format(StateFile file) throws IOException {
        if (file.isTpm())
            return new StateFormat(
                    manifest.getOrDefault("tpm.format", ""),
                    /* firmware= */ "",
                    /* template= */ "");
        byte[] magic = directory.head(file.name(), 3);
        boolean isQcow2 =
                magic.length == 3 && magic[0] == 'Q' && magic[1] == 'F' && magic[2] == 'I';
        return new StateFormat(
                isQcow2 ? "qcow2" : "raw",
                manifest.getOrDefault("nvram.firmware", ""),
                /* template= */ "");
    }

    /// Returns whether the domain's firmware may accept the saved variables. Another firmware than the one that wrote them
    /// accepts raw variables only if its own template has the same size.
    private static boolean fitsFirmware(StateFile file, StateFormat saved, long size)
            throws IOException {
        StateFormat wanted = file.format();
        boolean sizeMatters =
                saved.mayNotFit(wanted)
                        && wanted.name().equals("raw")
                        && !wanted.template().isEmpty();
        return !sizeMatters || Files.size(Path.of(wanted.template())) == size;
    }

    /// Returns the owner and mode that the original had, if they are recorded.
    Optional<FileAccess> access(StateFile file) throws IOException {
        return FileAccess.parse(manifest.getOrDefault(file.name() + ".access", ""));
    }

    /// Records that a copy exists.
    void noteSaved(StateFile file, FileAccess access) throws IOException {
        var before = new TreeMap<>(manifest);
        manifest.put(file.name() + STATUS, SAVED);
        manifest.put(file.name() + ".format", file.format().name());
        manifest.put(file.name() + ".access", access.format());
        if (!file.format().firmware().isEmpty())
            manifest.put(file.name() + ".firmware", file.format().firmware());
        if (!manifest.equals(before)) writeManifest();
    }

    /// Records that the directory is in use, although it may have no copy yet.
    void noteInUse() throws IOException {
        if (!hasManifest && manifest.isEmpty()) writeManifest();
    }

    /// Gives a copy up. It stays as `NAME.before-reset`.
    void reset(String name) throws IOException {
        directory.rename(name, name + ".before-reset");
        manifest.keySet().removeIf(it -> it.startsWith(name + "."));
        manifest.put(name + STATUS, RESET);
        writeManifest();
    }

    private void writeManifest() throws IOException {
        directory.writeText(
                MANIFEST,
                manifest.entrySet().stream()
                        .map(it -> it.getKey() + "=" + it.getValue().replaceAll("\\R", " ") + "\n")
                        .collect(Collectors.joining()));
    }

    @Override
    public void close() throws IOException {
        directory.close();
    }
}
