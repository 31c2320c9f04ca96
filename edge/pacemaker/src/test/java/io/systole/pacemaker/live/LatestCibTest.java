package io.systole.pacemaker.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.cib.document.Element;
import io.systole.pacemaker.libqb.IpcServer;
import io.systole.pacemaker.libqb.Libqb;
import io.systole.pacemaker.tools.ToolException;
import io.systole.pacemaker.watch.CibWatch;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LatestCibTest {
    private static final Duration USUAL = Duration.ofMillis(10);
    private static final Duration LONG = Duration.ofMinutes(1);
    private final String service =
            "systole-slow-" + ProcessHandle.current().pid() + "-" + System.nanoTime();
    private final LatestCib latest = new LatestCib();

    @BeforeEach
    void libqbIsHere() {
        Libqb.assumeInstalled();
    }

    @Test
    void aSlowManagerIsWaitedForAndNeverCalledAbsent() throws Exception {
        var silent = new IpcServer(service, IpcServer.Transport.SHARED_MEMORY, 1024, (_, _) -> {});
        var serving = Thread.ofPlatform().start(silent::run);
        try (var watch = CibWatch.start(service, _ -> {})) {
            assertEquals(
                    ToolException.Reason.TIMEOUT,
                    assertThrows(ToolException.class, () -> latest.awaitFirst(watch, USUAL, USUAL))
                            .reason());
            CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS)
                    .execute(() -> latest.set(Element.of("cib")));
            latest.awaitFirst(watch, USUAL, LONG);
        } finally {
            silent.stop();
            serving.join();
        }
    }

    @Test
    void withoutAManagerThereIsNoCluster() {
        try (var watch = CibWatch.start(service, _ -> {})) {
            assertEquals(
                    ToolException.Reason.NO_CLUSTER,
                    assertThrows(ToolException.class, () -> latest.awaitFirst(watch, USUAL, LONG))
                            .reason());
        }
    }
}
