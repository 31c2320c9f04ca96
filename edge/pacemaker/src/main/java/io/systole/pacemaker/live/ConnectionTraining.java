package io.systole.pacemaker.live;

import io.systole.pacemaker.libqb.IpcClient;
import io.systole.pacemaker.libqb.IpcException;
import io.systole.pacemaker.libqb.IpcServer;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import io.systole.pacemaker.wire.HeaderLayout;
import io.systole.pacemaker.wire.MalformedMessageException;
import io.systole.pacemaker.wire.MessageReader;
import io.systole.pacemaker.wire.MessageWriter;
import java.time.Duration;
import java.util.List;

/// Exercises the code that a [LiveCluster] needs (child processes, libqb and libbz2) without a cluster. The `systole` command
/// calls it in the training run that fills the JVM's AOT cache.
public final class ConnectionTraining {
    private static final int BUFFER_SIZE = 128 * 1024;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private ConnectionTraining() {}

    public static void run() throws InterruptedException {
        try {
            var _ = Programs.ofThisHost().run(TIMEOUT, List.of("true"));
            echo();
        } catch (ToolException | IpcException | MalformedMessageException | LinkageError missing) {
            System.err.println(
                    "Commands for a live cluster will start a little slower (is libqb installed?): "
                            + missing);
        }
    }

    /// Sends a message to a server of this process, and reads it back. The buffer size 0 makes the writer compress it.
    private static void echo() throws MalformedMessageException, InterruptedException {
        var server =
                new IpcServer(
                        "systole-practice-" + ProcessHandle.current().pid(),
                        IpcServer.Transport.SHARED_MEMORY,
                        BUFFER_SIZE,
                        (client, message) -> client.sendResponse(message));
        Thread serving = Thread.ofPlatform().daemon().start(server::run);
        try (var client = new IpcClient(server.name(), BUFFER_SIZE)) {
            MessageWriter.requestWithReceipt(
                            HeaderLayout.UNTIL_3_0_0,
                            /* number= */ 1,
                            "<packed/>",
                            /* bufferSize= */ 0)
                    .forEach(client::send);
            var _ =
                    new MessageReader()
                            .read(client.response(TIMEOUT).orElseThrow())
                            .orElseThrow()
                            .text()
                            .whole();
        } finally {
            server.stop();
            serving.join();
        }
    }
}
