package io.systole.host.files;

import io.systole.control.guest.definition.NewerImages;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads the disk images of this host for [NewerImages]. It caches what it has read, so an instance serves one request.
public final class ImageFiles implements NewerImages.Storage {
    private static final int QCOW_MAGIC = 0x514649fb;

    /// The magic number, the version, and the offset and length of the backing file's name.
    private static final int HEADER_BYTES = 20;

    private static final int MAX_NAME_BYTES = 1023;

    private final MountGuard mounts;
    private final Map<Path, List<String>> directories = new HashMap<>();
    private final Map<String, Optional<String>> backings = new HashMap<>();

    public ImageFiles(MountGuard mounts) {
        this.mounts = mounts;
    }

    @Override
    public Optional<String> file(String path) throws IOException {
        Path file = Path.of(path);
        return mounts.access(
                file,
                () ->
                        FileErrors.exists(file) && Files.isRegularFile(file)
                                ? Optional.of(file.toRealPath().toString())
                                : Optional.empty());
    }

    @Override
    public List<String> beside(String image) throws IOException {
        Path directory = Path.of(image).resolveSibling("");
        if (!directories.containsKey(directory))
            directories.put(
                    directory,
                    mounts.access(
                            directory,
                            () ->
                                    FileErrors.list(directory).stream()
                                            .filter(it ->
                                                    Files.isRegularFile(
                                                            it, LinkOption.NOFOLLOW_LINKS))
                                            .map(Path::toString)
                                            .toList()));
        return directories.getOrDefault(directory, List.of());
    }

    /// The file is opened first, which makes a client of NFS ask its server.
    @Override
    public Instant modified(String image) throws IOException {
        Path file = Path.of(image);
        backing(image);
        return mounts.access(file, () -> Files.getLastModifiedTime(file).toInstant());
    }

    @Override
    public Optional<String> backing(String image) throws IOException {
        if (!backings.containsKey(image)) {
            Path file = Path.of(image);
            Optional<String> name;
            try {
                name = mounts.access(file, () -> backingName(file));
            } catch (NoSuchFileException deleted) {
                name = Optional.empty();
            } catch (AccessDeniedException rootSquash) {
                name = olderNamesake(image);
            }
            backings.put(
                    image,
                    name.isEmpty() ? name : file(file.resolveSibling(name.get()).toString()));
        }
        return backings.getOrDefault(image, Optional.empty());
    }

    private static Optional<String> backingName(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            var header = ByteBuffer.allocate(HEADER_BYTES);
            if (channel.read(header, 0) < HEADER_BYTES || header.getInt(0) != QCOW_MAGIC)
                return Optional.empty();
            long offset = header.getLong(8);
            int length = header.getInt(16);
            if (offset <= 0 || offset > channel.size() || length <= 0 || length > MAX_NAME_BYTES)
                return Optional.empty();
            var name = ByteBuffer.allocate(length);
            channel.read(name, offset);
            return Optional.of(new String(name.array(), StandardCharsets.UTF_8))
                    .filter(it -> it.indexOf(0) < 0);
        }
    }

    /// Guesses the backing file of an image that root may not read. libvirt names an overlay of `db.qcow2` as `db.SNAPSHOT`.
    private Optional<String> olderNamesake(String image) throws IOException {
        String stem = image.replaceFirst("\\.[^./]*$", "");
        return beside(image).stream()
                .filter(it ->
                        !it.equals(image) && it.matches(Pattern.quote(stem) + "\\.(qcow2|img|raw)"))
                .findFirst();
    }
}
