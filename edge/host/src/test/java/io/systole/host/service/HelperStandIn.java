package io.systole.host.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.host.StandIns;
import io.systole.host.check.CheckPrograms;
import io.systole.host.check.ServiceProber;
import io.systole.pacemaker.tools.HostSlowness;
import io.systole.pacemaker.tools.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Stands for the program `helper` beside the other [StandIns]. It passes each call to the real [CheckGuestCommand] in this JVM,
/// which saves the start of another.
final class HelperStandIn implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Path folder;

    HelperStandIn(Path folder) throws IOException {
        this.folder = folder;
        install();
        threads.execute(() -> {
            try {
                while (true) {
                    Socket call = server.accept();
                    threads.execute(() -> answer(call));
                }
            } catch (IOException closed) { // The end of the test.
            }
        });
    }

    void install() throws IOException {
        new StandIns(folder)
                .program(
                        "helper",
                        """
                        exec bash -c 'exec 3<>/dev/tcp/127.0.0.1/%d; { echo "$1"; echo "$2"; env | grep -E "^(OCF|HA|SYSTOLE)_"; echo; } >&3; read -r code <&3; cat <&3; exit $code' "$@"
                        """
                                .formatted(server.getLocalPort()));
    }

    private void answer(Socket call) {
        try (call) {
            var in = new BufferedReader(new InputStreamReader(call.getInputStream(), UTF_8));
            String action = in.readLine();
            String argument = in.readLine();
            Map<String, String> environment =
                    in.lines()
                            .takeWhile(it -> !it.isEmpty())
                            .map(it -> it.split("=", 2))
                            .collect(Collectors.toMap(it -> it[0], it -> it[1]));
            var output = new StringBuilder();
            Programs standIns =
                    (limit, command) ->
                            Programs.ofThisHost()
                                    .run(
                                            limit,
                                            Stream.concat(
                                                            Stream.of(
                                                                    "sh",
                                                                    folder
                                                                            + "/"
                                                                            + command.getFirst()),
                                                            command.stream().skip(1))
                                                    .toList());
            int code =
                    new CheckGuestCommand(
                                    standIns,
                                    new ServiceProber(
                                            CheckPrograms.ofThisHost(), () -> new HostSlowness(1)),
                                    environment,
                                    it -> output.append(it).append('\n'))
                            .run(action, argument);
            call.getOutputStream().write((code + "\n" + output).getBytes(UTF_8));
        } catch (IOException
                | InterruptedException ended) { // The script has given up, or the test has ended.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
        threads.close();
    }
}
