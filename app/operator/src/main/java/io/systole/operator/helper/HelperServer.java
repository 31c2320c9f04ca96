package io.systole.operator.helper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.host.helper.HelperService;
import io.systole.operator.memory.HeapCleaner;
import io.systole.pacemaker.tools.HostSlowness;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/// The socket server of the root helper. It answers one request on each connection, concurrently, and exits when idle; systemd
/// starts it again for the next request.
final class HelperServer {
    /// The idle time before it exits: longer than the pause between two prechecks.
    private static final Duration IDLE = Duration.ofMinutes(2);

    /// How long a request may take, so that a hung mount does not block the caller forever. On an overloaded host the limit
    /// is multiplied by the factor of [HostSlowness].
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /// In bytes: enough for the names and versions of many thousand VMs.
    private static final int MAX_REQUEST = 4 << 20;

    private final ServerSocketChannel socket;
    private final HelperService service;
    private final ExecutorService threads =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());

    HelperServer(ServerSocketChannel socket, HelperService service) {
        this.socket = socket;
        this.service = service;
    }

    void run() throws IOException {
        try (var selector = Selector.open()) {
            socket.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
            var heap = new HeapCleaner();
            while (selector.select(_ -> {}, IDLE.toMillis()) > 0) {
                SocketChannel connection = socket.accept();
                if (connection != null) threads.execute(() -> answer(connection));
                heap.collectIfDue();
            }
        }
    }

    private String readAndExecute(SocketChannel connection) {
        var request = new ByteArrayOutputStream();
        var input = new BufferedInputStream(Channels.newInputStream(connection));
        try {
            for (int next; (next = input.read()) >= 0 && next != '\n'; ) {
                if (request.size() == MAX_REQUEST) return "the request is too long";
                request.write(next);
            }
        } catch (IOException broken) {
            return "the request is incomplete";
        }
        return service.ask(request.toString(UTF_8));
    }

    /// Waits for the answer, or returns an error text when the time is up. The load is measured again after each [#LIMIT].
    private static String await(CompletableFuture<String> answer) {
        for (int round = 1; ; round++) {
            // The timeout completes a copy, so that the real answer can still arrive.
            answer.copy().completeOnTimeout("", LIMIT.toSeconds(), TimeUnit.SECONDS).join();
            if (answer.isDone()) return answer.join();
            HostSlowness slowness = HostSlowness.now();
            if (round >= slowness.factor())
                return slowness.explain("no answer within a minute", "a mount may hang");
        }
    }

    private void answer(SocketChannel connection) {
        try (connection) {
            var answer =
                    CompletableFuture.supplyAsync(() -> readAndExecute(connection), threads)
                            .exceptionally(bug ->
                                    "a bug in Systole, please report it with the archive of `systole report`: "
                                            + bug.getCause());
            Channels.newOutputStream(connection).write((await(answer) + "\n").getBytes(UTF_8));
        } catch (IOException gone) {
            // systoled has ended, and its next run asks again.
        }
    }
}
