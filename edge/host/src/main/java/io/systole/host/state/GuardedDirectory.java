package io.systole.host.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.systole.host.files.FileErrors;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/// An open directory in which root works although other users can write there. It follows no link, reads only regular files of a
/// limited size, and works through handles, so that renaming a directory meanwhile leads nowhere else. Only "no such file" means
/// that something is absent.
final class GuardedDirectory implements Closeable {
    /// The size of the UEFI variables of AArch64, which are the largest, and a margin for the qcow2 format.
    private static final long MAX_SIZE = 65L << 20;

    private static final int MAX_TEXT = 1 << 16;
    private static final int MAX_LINKS = 40;

    /// How often [#copy] tries to read a file that keeps changing.
    private static final int MAX_READINGS = 5;

    @FunctionalInterface
    private interface Operation<T> {
        T apply(Path name) throws IOException;
    }

    private final Path path;
    private final SecureDirectoryStream<Path> handle;

    private GuardedDirectory(Path path, SecureDirectoryStream<Path> handle) {
        this.path = path;
        this.handle = handle;
    }

    /// Opens a directory that is no link itself. The directories above it need not be readable.
    @SuppressWarnings("StreamResourceLeak") // The result owns the stream.
    static GuardedDirectory open(Path path) throws IOException {
        if (!exists(path)) throw new NoSuchFileException(path.toString());
        var named = Files.readAttributes(path, PosixFileAttributes.class, NOFOLLOW_LINKS);
        requireDirectory(path, named);
        var directory =
                new GuardedDirectory(
                        path, (SecureDirectoryStream<Path>) Files.newDirectoryStream(path));
        // The name may have been replaced by a link between the check and the opening.
        if (directory.attributes().fileKey().equals(named.fileKey())) return directory;
        directory.close();
        throw new IOException(path + " has just been replaced");
    }

    /// Returns whether there is an entry of any kind. Before it answers no, it opens the parent directory and looks again:
    /// otherwise an NFS client remembers for up to a minute that a name was missing.
    @SuppressWarnings("StreamResourceLeak") // It is closed at once.
    static boolean exists(Path path) throws IOException {
        if (FileErrors.exists(path, NOFOLLOW_LINKS)) return true;
        Path above = path.resolveSibling("");
        if (Files.isDirectory(above) && Files.isReadable(above))
            Files.newDirectoryStream(above).close();
        return FileErrors.exists(path, NOFOLLOW_LINKS);
    }

    /// Opens a directory one name after the other, and follows only root's own links on the way.
    ///
    /// @param creates whether missing directories are created
    static Optional<GuardedDirectory> walkTo(Path path, boolean creates) throws IOException {
        return walkTo(path, creates, MAX_LINKS);
    }

    private static Optional<GuardedDirectory> walkTo(Path path, boolean creates, int linksLeft)
            throws IOException {
        Path above = path.getParent();
        if (above == null) return Optional.of(open(path));
        Optional<GuardedDirectory> opened = walkTo(above, creates, linksLeft);
        if (opened.isEmpty()) return opened;
        try (GuardedDirectory parent = opened.get()) {
            String name = String.valueOf(path.getFileName());
            Optional<PosixFileAttributes> entry = parent.entry(name);
            if (linksLeft > 0 && entry.filter(it -> it.isSymbolicLink() && isOurs(it)).isPresent())
                return walkTo(
                        parent.path.resolve(Files.readSymbolicLink(parent.path(name))),
                        creates,
                        linksLeft - 1);
            if (entry.isEmpty() && creates) parent.createDirectory(name, "rwx--x--x");
            return parent.directory(name);
        }
    }

    /// Returns whether the owner is root, or whoever else runs this program.
    static boolean isOurs(PosixFileAttributes file) {
        String owner = file.owner().getName();
        return owner.equals("root") || owner.equals(System.getProperty("user.name"));
    }

    private static void requireDirectory(Path path, PosixFileAttributes entry) throws IOException {
        if (!entry.isDirectory())
            throw new IOException(
                    path + (entry.isSymbolicLink() ? " is a link" : " is not a directory"));
    }

    Path path() {
        return path;
    }

    Path path(String name) {
        return path.resolve(name);
    }

    PosixFileAttributes attributes() throws IOException {
        return handle.getFileAttributeView(PosixFileAttributeView.class).readAttributes();
    }

    Optional<GuardedDirectory> directory(String name) throws IOException {
        Optional<PosixFileAttributes> entry = entry(name);
        if (entry.isEmpty()) return Optional.empty();
        requireDirectory(path(name), entry.get());
        return Optional.of(
                new GuardedDirectory(
                        path(name),
                        onEntry(name, it -> handle.newDirectoryStream(it, NOFOLLOW_LINKS))));
    }

    void createDirectory(String name, String mode) throws IOException {
        var permissions = PosixFilePermissions.fromString(mode);
        try {
            Files.createDirectory(path(name), PosixFilePermissions.asFileAttribute(permissions));
        } catch (FileAlreadyExistsException byAnotherHost) {
            // It is checked when it is opened.
        }
    }

    /// Returns the attributes of a file, or empty if there is none.
    ///
    /// @throws IOException if it is anything but a regular file of a plausible size
    Optional<PosixFileAttributes> file(String name) throws IOException {
        Optional<PosixFileAttributes> entry = entry(name);
        if (entry.isEmpty()) return entry;
        if (entry.get().isSymbolicLink()) throw new IOException(path(name) + " is a link");
        if (!entry.get().isRegularFile())
            throw new IOException(path(name) + " is not a regular file");
        if (entry.get().size() > MAX_SIZE) throw tooLarge(name);
        return entry;
    }

    /// Returns the attributes of an entry of any kind.
    Optional<PosixFileAttributes> entry(String name) throws IOException {
        try {
            return Optional.of(onEntry(name, it -> view(it).readAttributes()));
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
    }

    private IOException tooLarge(String name) {
        return new IOException(path(name) + " is too large");
    }

    /// Returns a value that is equal for files with the same content.
    String checksum(String name) throws IOException {
        return transfer(name, OutputStream.nullOutputStream());
    }

    /// Returns the first bytes of a file.
    byte[] head(String name, int length) throws IOException {
        try (var input = Channels.newInputStream(openFile(name))) {
            return input.readNBytes(length);
        }
    }

    String readText(String name) throws IOException {
        byte[] text = head(name, MAX_TEXT + 1);
        if (text.length > MAX_TEXT) throw tooLarge(name);
        return new String(text, UTF_8);
    }

    private FileChannel openFile(String name) throws IOException {
        // Opening a FIFO would block.
        if (file(name).isEmpty()) throw new NoSuchFileException(path(name).toString());
        return onEntry(
                name, it -> (FileChannel) handle.newByteChannel(it, Set.of(READ, NOFOLLOW_LINKS)));
    }

    /// Writes a file's content to the stream.
    ///
    /// @return the checksum
    private String transfer(String name, OutputStream target) throws IOException {
        var checked = new DigestOutputStream(target, sha256());
        long size = 0;
        try (var input = Channels.newInputStream(openFile(name))) {
            byte[] buffer = new byte[1 << 16];
            for (int length; (length = input.read(buffer)) > 0; ) {
                size += length;
                if (size > MAX_SIZE) throw tooLarge(name);
                checked.write(buffer, 0, length);
            }
        }
        return HexFormat.of().formatHex(checked.getMessageDigest().digest());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("each JDK has SHA-256", impossible);
        }
    }

    /// Copies a file with its mtime into a new file here. QEMU changes the UEFI variables in place, so the source is read until
    /// two readings agree.
    NewFile copy(GuardedDirectory source, String name) throws IOException {
        for (int reading = 0; reading < MAX_READINGS; reading++) {
            FileTime time =
                    source.file(name)
                            .orElseThrow(
                                    () -> new NoSuchFileException(source.path(name).toString()))
                            .lastModifiedTime();
            var copy = new NewFile();
            boolean isWhole = false;
            try {
                String checksum = source.transfer(name, Channels.newOutputStream(copy.channel));
                if (!checksum.equals(source.checksum(name))) continue;
                copy.channel.force(true);
                copy.view().setTimes(time, null, null);
                isWhole = true;
                return copy;
            } finally {
                if (!isWhole) copy.close();
            }
        }
        throw new IOException(source.path(name) + " keeps changing");
    }

    /// Replaces a file here atomically by a copy of another.
    void replace(String name, GuardedDirectory source, String sourceName) throws IOException {
        try (NewFile copy = copy(source, sourceName)) {
            copy.commit(name);
        }
    }

    void writeText(String name, String text) throws IOException {
        try (var file = new NewFile()) {
            var content = ByteBuffer.wrap(text.getBytes(UTF_8));
            while (content.hasRemaining()) file.channel.write(content);
            file.channel.force(true);
            file.commit(name);
        }
    }

    /// Returns who owns the files that this process creates here. On NFS, root may be another user.
    String ownerOfNewFiles() throws IOException {
        try (var file = new NewFile()) {
            return file.view().readAttributes().owner().getName();
        }
    }

    /// Renames an entry of any kind, if it exists.
    void rename(String name, String newName) throws IOException {
        if (entry(name).isPresent()) move(name, newName);
    }

    /// Deletes an entry that is no directory, if it exists.
    void delete(String name) throws IOException {
        if (entry(name).isPresent()) onEntry(name, this::deleteFile);
    }

    /// Deletes this directory unless it has entries.
    void deleteIfEmpty() throws IOException {
        if (handle.iterator().hasNext()) return;
        try (var parent = handle.newDirectoryStream(Path.of(".."), NOFOLLOW_LINKS)) {
            parent.deleteDirectory(Objects.requireNonNull(path.getFileName()));
        }
    }

    private Path deleteFile(Path name) throws IOException {
        handle.deleteFile(name);
        return name;
    }

    /// Renames an entry, and syncs the directory so that the new name survives a crash.
    private void move(String name, String newName) throws IOException {
        onEntry(
                newName,
                target -> {
                    handle.move(Path.of(name), handle, target);
                    return target;
                });
        try (var entries = (FileChannel) handle.newByteChannel(Path.of("."), Set.of(READ))) {
            entries.force(true);
        }
    }

    private PosixFileAttributeView view(Path name) {
        return handle.getFileAttributeView(name, PosixFileAttributeView.class, NOFOLLOW_LINKS);
    }

    /// Applies an operation to an entry, and puts the whole path into its errors.
    private <T> T onEntry(String name, Operation<T> operation) throws IOException {
        String file = path(name).toString();
        try {
            return operation.apply(Path.of(name));
        } catch (NoSuchFileException missing) {
            throw new NoSuchFileException(file);
        } catch (AccessDeniedException refused) {
            throw new AccessDeniedException(file);
        } catch (FileSystemException failure) {
            throw new IOException(
                    file + ": " + Objects.requireNonNullElse(failure.getReason(), "unusable"),
                    failure);
        }
    }

    @Override
    public void close() throws IOException {
        handle.close();
    }

    /// A file with a temporary name, which is deleted unless it is committed.
    final class NewFile implements Closeable {
        private final String name =
                ".systole" + Long.toUnsignedString(ThreadLocalRandom.current().nextLong());
        private final FileChannel channel;

        private NewFile() throws IOException {
            var mode = PosixFilePermissions.fromString("rw-------");
            channel =
                    onEntry(
                            "",
                            _ ->
                                    (FileChannel)
                                            handle.newByteChannel(
                                                    Path.of(name),
                                                    Set.of(CREATE_NEW, WRITE, NOFOLLOW_LINKS),
                                                    PosixFilePermissions.asFileAttribute(mode)));
        }

        PosixFileAttributeView view() {
            return GuardedDirectory.this.view(Path.of(name));
        }

        boolean isEmpty() throws IOException {
            return channel.size() == 0;
        }

        void commit(String finalName) throws IOException {
            channel.close();
            move(name, finalName);
        }

        @Override
        public void close() throws IOException {
            channel.close();
            delete(name);
        }
    }
}
