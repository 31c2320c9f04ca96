package io.systole.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.pacemaker.libqb.IpcClient;
import io.systole.pacemaker.libqb.IpcServer;
import io.systole.pacemaker.wire.MalformedMessageException;
import io.systole.pacemaker.wire.Message;
import io.systole.pacemaker.wire.MessageReader;
import io.systole.pacemaker.wire.MessageWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Measures the messaging overhead that any scheduler has for a message of [WriteRequests]: `TransportTiming FILE`. The message
/// is compressed and decompressed by the library that Pacemaker uses, and sent to a service that answers at once.
public final class TransportTiming {
    private TransportTiming() {}

    public static void main(String[] arguments)
            throws IOException, MalformedMessageException, InterruptedException {
        byte[] frame = Files.readAllBytes(Path.of(arguments[0]));
        Message message = new MessageReader().read(frame).orElseThrow();
        String text = new String(message.text().whole(), UTF_8);
        long start = System.nanoTime();
        var _ = MessageWriter.request(message.layout(), 1, text, SendRequests.BUFFER_SIZE);
        long compressed = System.nanoTime();
        try (var in = message.text().open()) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        long decompressed = System.nanoTime();
        System.out.printf(
                "  a request of %.1f MB: compression %.0f ms, transport %.1f ms, decompression %.0f ms%n",
                text.length() / 1e6,
                (compressed - start) / 1e6,
                transport(frame, MessageWriter.receipt(message)) / 1e6,
                (decompressed - compressed) / 1e6);
    }

    private static long transport(byte[] frame, byte[] receipt) throws InterruptedException {
        var server =
                new IpcServer(
                        "systole-bench-" + ProcessHandle.current().pid(),
                        IpcServer.Transport.SHARED_MEMORY,
                        SendRequests.BUFFER_SIZE,
                        (client, _) -> client.sendResponse(receipt));
        Thread serving = Thread.ofPlatform().start(server::run);
        long shortest = Long.MAX_VALUE;
        try (var client = new IpcClient(server.name(), SendRequests.BUFFER_SIZE)) {
            for (int i = 0; i < 3; i++) {
                long start = System.nanoTime();
                client.send(frame);
                var _ = client.response(Duration.ofMinutes(1)).orElseThrow();
                shortest = Math.min(shortest, System.nanoTime() - start);
            }
        } finally {
            server.stop();
            serving.join();
        }
        return shortest;
    }
}
