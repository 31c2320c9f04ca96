package io.systole.schedulerd;

import io.systole.pacemaker.libqb.IpcClient;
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
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private SchedulerTraining() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (answersAll()) return;
        System.err.printf(
                "Systole's scheduler has not answered within %d s. If this host is overloaded, repeat the command later.%n",
                TIMEOUT.toSeconds());
        System.exit(1);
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

    /// The first request is compressed, as those of a large cluster are.
    private static boolean answers(IpcClient client, int number) {
        MessageWriter.request(
                        HeaderLayout.UNTIL_3_0_0,
                        1,
                        WarmUp.request(number),
                        number == 0 ? 0 : BUFFER_SIZE)
                .forEach(client::send);
        return client.event(TIMEOUT).isPresent();
    }
}
