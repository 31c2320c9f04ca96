package io.systole.schedulerd;

import io.systole.pacemaker.libqb.IpcClient;
import io.systole.pacemaker.tools.HostSlowness;
import io.systole.pacemaker.wire.HeaderLayout;
import io.systole.pacemaker.wire.MessageWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/// Starts a private scheduler daemon and sends it a few example requests. The run fills the JVM's AOT cache for a quick start,
/// and is the self-test of `switch-scheduler try`.
public final class SchedulerTraining {
    private static final int BUFFER_SIZE = 128 * 1024;

    /// The time limit for each answer. It is not extended on a slow host, because the daemon's [Watchdog] ends the daemon
    /// after 100 s.
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /// The exit code for a temporary failure, `EX_TEMPFAIL`.
    private static final int TIMED_OUT = 75;

    private SchedulerTraining() {}

    public static void main(String[] arguments) throws InterruptedException {
        try {
            if (answersAll()) return;
            System.err.println(
                    HostSlowness.now()
                                    .explain(
                                            "It has not answered within %d s"
                                                    .formatted(TIMEOUT.toSeconds()),
                                            "this host may be too slow")
                            + ". Repeat the command when the host is idle.");
            System.exit(TIMED_OUT);
        } catch (IOException | RuntimeException | LinkageError failure) {
            System.err.printf(
                    "It can't run (%s). Check that /tmp and /dev/shm have room, and that libqb is installed.%n",
                    failure);
            System.exit(1);
        }
    }

    private static boolean answersAll() throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("systole-practice");
        var settings =
                SchedulerSettings.ofEnvironment(Map.of())
                        .forTraining(
                                "systole-practice-" + ProcessHandle.current().pid(), directory);
        var log = new PacemakerLog(Optional.of(directory.resolve("log")), "localhost");
        var daemon = new SchedulerDaemon(settings, log, InstantSource.system());
        var serving = Thread.ofPlatform().start(daemon::run);
        try (var client = new IpcClient(settings.service(), BUFFER_SIZE)) {
            for (int number = 0; number < WarmUp.DIFFERENT_REQUESTS; number++)
                if (!answers(client, number)) return false;
            return true;
        } finally {
            daemon.stop();
            serving.join();
            try (var files = Files.list(directory)) {
                for (Path file : files.toList()) Files.delete(file);
            }
            Files.delete(directory);
        }
    }

    /// Sends one example request, and returns whether it was answered in time. The first request is compressed, as those of
    /// a large cluster are: a buffer size of 0 forces that.
    private static boolean answers(IpcClient client, int number) {
        MessageWriter.request(
                        HeaderLayout.UNTIL_3_0_0,
                        /* number= */ 1,
                        WarmUp.request(number),
                        number == 0 ? 0 : BUFFER_SIZE)
                .forEach(client::send);
        return client.event(TIMEOUT).isPresent();
    }
}
