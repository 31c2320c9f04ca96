package io.systole.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.text.format.Display;
import io.systole.control.text.output.AnsiColors;
import io.systole.control.text.output.Query;
import io.systole.http.client.LocalServer;
import io.systole.http.client.OutputRequest;
import io.systole.pacemaker.live.ConnectionTraining;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The training run for the JVM's AOT cache, made when the package is built. It runs the everyday commands, so that the JVM
/// records the classes that they load. The arguments are the CIB file of the example cluster `office`, and further options of
/// `dev`. The run does not touch this host's cluster.
public final class CommandTraining {
    private static final String TYPED =
            """
            status
            status -o json
            why db
            why kvm1
            why-not db kvm1
            drain kvm1 --plan
            drain kvm1 --yes
            undrain kvm1 --yes
            migrate db
            restart db --yes
            wait
            doctor
            history
            quit
            """;

    private CommandTraining() {}

    public static void main(String[] arguments) throws InterruptedException, IOException {
        Main.run("help");
        Main.run("simulate", arguments[0], "--standby", "kvm1");
        System.setIn(new ByteArrayInputStream(TYPED.getBytes(UTF_8)));
        var dev =
                new ArrayList<>(
                        List.of(
                                "dev",
                                "--example",
                                "office",
                                "--interactive",
                                "--plain",
                                "--speed=5000"));
        dev.addAll(List.of(arguments).subList(1, arguments.length));
        Main.run(dev.toArray(String[]::new));
        ConnectionTraining.run();
        askDaemon();
    }

    /// Exercises the client of `systoled` against a stub on a temporary socket.
    private static void askDaemon() throws IOException, InterruptedException {
        Path socket = Files.createTempDirectory("systole-practice").resolve("api.sock");
        try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(socket));
            var request =
                    new OutputRequest(
                            new Query.Why("db"),
                            /* isJson= */ false,
                            Display.PORTABLE,
                            AnsiColors.NONE);
            Thread requester =
                    Thread.ofPlatform()
                            .start(() ->
                                    new LocalServer(socket)
                                            .output(request)
                                            .ifPresent(System.out::println));
            try (var client = server.accept()) {
                client.read(ByteBuffer.allocate(4096));
                client.write(UTF_8.encode("HTTP/1.0 200 OK\r\nContent-Length: 2\r\n\r\nok"));
            }
            requester.join();
        } finally {
            Files.deleteIfExists(socket);
            Files.delete(socket.getParent());
        }
    }
}
