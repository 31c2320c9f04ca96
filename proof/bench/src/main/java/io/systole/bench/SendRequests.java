package io.systole.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.pacemaker.libqb.IpcClient;
import io.systole.pacemaker.wire.HeaderLayout;
import io.systole.pacemaker.wire.MalformedMessageException;
import io.systole.pacemaker.wire.MessageReader;
import io.systole.pacemaker.wire.MessageWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Sends the messages of [WriteRequests] to the running scheduler daemon, as a controller does: `SendRequests DIRECTORY PAUSE`.
/// Prints a line for each answer, with the time in milliseconds and the number of steps in its graph.
///
/// A controller executes a graph before its next request, so a pause of `PAUSE` milliseconds follows each answer.
public final class SendRequests {
    /// The buffer size of controllers before 3.0.0.
    static final int BUFFER_SIZE = 5 * 1024 * 1024;

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private SendRequests() {}

    public static void main(String[] arguments)
            throws IOException, MalformedMessageException, InterruptedException {
        if (arguments.length != 2) {
            System.err.println("usage: SendRequests DIRECTORY PAUSE");
            System.exit(64);
        }
        try (var daemon = new IpcClient("pengine", BUFFER_SIZE);
                var files = Files.list(Path.of(arguments[0]))) {
            greet(daemon);
            for (Path file : files.sorted().toList()) {
                timeRequest(daemon, Files.readAllBytes(file));
                Thread.sleep(Long.parseLong(arguments[1]));
            }
        }
    }

    /// Sends a greeting, which gets no answer. This warms up the client, so that its start-up doesn't count toward the first
    /// request.
    private static void greet(IpcClient daemon) {
        MessageWriter.request(
                        HeaderLayout.UNTIL_3_0_0,
                        0,
                        "<q t=\"crmd\" subt=\"request\" crm_task=\"hello\" crm_sys_to=\"pengine\"/>",
                        BUFFER_SIZE)
                .forEach(daemon::send);
        var _ = daemon.event(Duration.ofMillis(200));
    }

    private static void timeRequest(IpcClient daemon, byte[] request)
            throws MalformedMessageException {
        long start = System.nanoTime();
        daemon.send(request);
        byte[] answer = daemon.event(TIMEOUT).orElseThrow();
        long nanos = System.nanoTime() - start;
        String text =
                new String(new MessageReader().read(answer).orElseThrow().text().whole(), UTF_8);
        if (!text.contains("<transition_graph") || text.contains("/pe-error"))
            throw new IllegalStateException(
                    "the daemon has not decided: "
                            + text.substring(0, Math.min(400, text.length())));
        System.out.printf("%.1f %d%n", nanos / 1e6, text.split("<synapse ", -1).length - 1);
    }
}
