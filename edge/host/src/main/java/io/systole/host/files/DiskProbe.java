package io.systole.host.files;

import com.sun.nio.file.ExtendedOpenOption;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Finds out whether the storage beneath a disk answers, by reading a block past the cache. Thread-safe.
public final class DiskProbe {
    private static final long LIMIT_SECONDS = 5;

    private final MountGuard mounts;

    /// A read that hangs can't be ended, so a disk gets no second one meanwhile.
    private final Map<Path, CompletableFuture<Boolean>> reading = new ConcurrentHashMap<>();

    public DiskProbe(MountGuard mounts) {
        this.mounts = mounts;
    }

    public boolean answers(Path disk) {
        reading.values().removeIf(CompletableFuture::isDone);
        return reading.computeIfAbsent(
                        disk,
                        _ ->
                                CompletableFuture.supplyAsync(
                                        () -> read(disk), Thread.ofPlatform().daemon()::start))
                .copy()
                .completeOnTimeout(false, LIMIT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private boolean read(Path disk) {
        try {
            return mounts.access(disk, () -> Files.isDirectory(disk) || readBlock(disk));
        } catch (AccessDeniedException refusal) {
            return true; // A refusal is an answer, as for root on NFS.
        } catch (IOException failure) {
            return false;
        }
    }

    private static boolean readBlock(Path disk) throws IOException {
        int size = (int) Files.getFileStore(disk).getBlockSize();
        try (FileChannel channel = open(disk)) {
            channel.read(ByteBuffer.allocate(size), 0);
            return true;
        }
    }

    /// Some file systems, such as that of many FUSE mounts, can't bypass the cache.
    private static FileChannel open(Path disk) throws IOException {
        try {
            return FileChannel.open(disk, StandardOpenOption.READ, ExtendedOpenOption.DIRECT);
        } catch (IOException | UnsupportedOperationException notDirect) {
            return FileChannel.open(disk);
        }
    }
}
