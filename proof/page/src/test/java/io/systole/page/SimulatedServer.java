package io.systole.page;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.cli.Main;
import io.systole.cli.dev.ClockSpeed;
import io.systole.cli.dev.DevSession;
import io.systole.cli.dev.MaintenanceSummary;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A simulated cluster with its page. Its time passes in a thread of its own.
final class SimulatedServer implements AutoCloseable {
    private static final Path EXAMPLES =
            Path.of(System.getProperty("systole.home", "../..")).resolve("examples");

    private final DevSession.Keyboard keyboard = new DevSession.Keyboard();
    private final CompletableFuture<String> url = new CompletableFuture<>();
    private final CompletableFuture<MaintenanceSummary> summary = new CompletableFuture<>();

    /// @param speed simulated seconds in a real one
    private SimulatedServer(Element document, int speed) {
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    try {
                        summary.complete(play(document, speed));
                    } catch (Exception | AssertionError broken) {
                        url.completeExceptionally(broken);
                        summary.completeExceptionally(broken);
                    }
                });
    }

    private MaintenanceSummary play(Element document, int speed) throws InterruptedException {
        var session =
                new DevSession(document, "test", new ClockSpeed.Times(speed), 1, Thread::sleep);
        try (var server = session.serve(0)) {
            url.complete(server.url());
            return session.runInteractive(keyboard, false, _ -> {});
        }
    }

    static SimulatedServer of(String example, int speed) {
        return ofDocument(document(example), speed);
    }

    static SimulatedServer ofDocument(String cib, int speed) {
        var tree = (XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(new StringReader(cib), "test");
        return new SimulatedServer(tree.root(), speed);
    }

    static String document(String example) {
        try {
            return Files.readString(EXAMPLES.resolve(example + "/cib.xml"));
        } catch (IOException missing) {
            throw new UncheckedIOException(missing);
        }
    }

    String url() {
        return url.join();
    }

    /// Does what `systole dev` does with this line, for example `slow domU2 60`.
    void type(String line) {
        keyboard.typed(line);
    }

    /// Runs a command as the page shows it.
    ///
    /// @return its exit code
    int run(String command, String... options) {
        var words = new ArrayList<>(List.of(command.split(" ")));
        if (!words.removeFirst().equals("systole"))
            throw new IllegalArgumentException("no command of ours: " + command);
        words.addAll(List.of("--server", url()));
        words.addAll(List.of(options));
        return Main.run(words.toArray(String[]::new));
    }

    /// Ends the simulation, and returns what the VMs have gone through.
    MaintenanceSummary end() {
        keyboard.typed("quit");
        return summary.join();
    }

    @Override
    public void close() {
        keyboard.typed("quit");
    }
}
