package io.systole.host.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import io.systole.host.files.MountGuard.HungMountException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The probe of a mount hangs while that has a file named `hangs`.
@EnabledOnOs(OS.LINUX)
@Timeout(120)
class MountGuardTest {
    @TempDir private Path root;
    private Path nfs;
    private MountGuard guard;

    @BeforeEach
    void mount() throws IOException {
        nfs = Files.createDirectory(root.toRealPath().resolve("n fs"));
        Files.writeString(
                Files.createDirectories(root.resolve("proc/self")).resolve("mounts"),
                "none / ext4 rw 0 0\nnas:/vms %s nfs4 rw 0 0\n"
                        .formatted(nfs.toString().replace(" ", "\\040")));
        guard =
                new MountGuard(
                        root,
                        List.of("sh", "-c", "[ ! -e \"$0/hangs\" ] || exec sleep 600"),
                        Duration.ofMillis(500));
    }

    private void awaitAnswer() throws InterruptedException {
        while (!guard.hungMounts().isEmpty()) Thread.sleep(50);
    }

    @Test
    void noThreadEntersAHungMountEvenByALink() throws Exception {
        Files.createFile(nfs.resolve("hangs"));
        Path link = Files.createSymbolicLink(root.resolve("vms"), Path.of("proc/../n fs"));
        assertThrows(
                HungMountException.class,
                () -> guard.access(link.resolve("db.img"), () -> fail("it would never return")));
        assertEquals(List.of(nfs), guard.hungMounts());
        assertEquals("local", guard.access(root.resolve("db.xml"), () -> "local"));
        Files.delete(nfs.resolve("hangs"));
        awaitAnswer();
    }

    @Test
    void noFurtherThreadFollowsOneThatHangs() throws Exception {
        var server = new CompletableFuture<String>();
        assertThrows(HungMountException.class, () -> guard.access(nfs, server::join));
        assertThrows(HungMountException.class, () -> guard.access(nfs, () -> "second"));
        server.complete("back");
        awaitAnswer();
    }

    @Test
    void aProbeThatOnlyNeedsTheProcessorIsNoHungMount() throws IOException {
        // It computes for one and a half times the limit.
        String busy =
                "end=$((${EPOCHREALTIME//[.,]} + 1500000)); while ((${EPOCHREALTIME//[.,]} < end)); do :; done";
        var patient = new MountGuard(root, List.of("bash", "-c", busy), Duration.ofSeconds(1));
        assertEquals("read", patient.access(nfs, () -> "read"));
    }
}
