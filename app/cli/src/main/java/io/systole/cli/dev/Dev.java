package io.systole.cli.dev;

import io.systole.cli.command.Command;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.OutputFormat;
import io.systole.cli.command.PolicyConverter;
import io.systole.cli.command.Terminal;
import io.systole.cli.files.CibFiles;
import io.systole.model.Policy;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/// `systole dev`: runs a simulated cluster in this process, for learning, practice and demonstrations.
///
/// This class parses the options, and connects a [DevSession] to the terminal and to the real clock. The "founding
/// scenario" in the help text is the default [Example].
public final class Dev extends Command {
    private static final String USUAL_PORT = "7410";

    final Value<String> example =
            options.named("--example")
                    .text("NAME", "An example that comes with Systole: founding, office.");

    final Value<String> file =
            options.named("--cib").text("FILE", "A CIB to run; - for standard input.");

    final Value<Integer> serve =
            options.named("--serve")
                    .value(
                            Integer.class,
                            USUAL_PORT,
                            "PORT",
                            "Serve the API and the web UI on localhost (default: port %s)."
                                    .formatted(USUAL_PORT));

    final Flag interactive =
            options.named("--interactive")
                    .flag("Read commands instead of running the maintenance demo.");

    final Value<String> speed =
            options.named("--speed")
                    .text(
                            "N",
                            "Simulated seconds per second (default: 30, with --serve 1), or 'max': no waiting at all.");

    final Flag plain =
            options.named("--plain").flag("Print a line per event instead of the live view.");

    final OutputFormat.Choice layout = OutputFormat.option(options, "--format");

    final Value<Policy> policy =
            options.named("--policy")
                    .word(
                            Policy.class,
                            PolicyConverter.KNOWN,
                            "pacemaker|continuity",
                            "Scheduling policy to use. Default: the cluster option scheduling-policy, else continuity.");

    final Value<Long> seed =
            options.named("--seed")
                    .value(Long.class, "N", "Seed for the durations of migrations (default: 1).");

    final Value<Path> save =
            options.named("--save")
                    .value(
                            Path.class,
                            "FILE",
                            "Save the final CIB, with its status, to this file.");

    public Dev() {
        describe(
                        "dev",
                        "Run a whole cluster in this process, on simulated hosts.",
                        List.of(
                                " 0:success",
                                " 1:a VM was stopped while it ran, ran twice at once, or never ran",
                                "12:a host can't be emptied",
                                "64:invalid usage",
                                "66:there is no such file",
                                "69:the port is taken",
                                "74:a file can't be written",
                                "75:the cluster did not become idle in time",
                                "78:the CIB is invalid"),
                        "  systole dev                            the founding scenario",
                        "  systole dev --example office --speed 120",
                        "  systole dev --cib my-cib.xml           every host of your cluster, in turn",
                        "  systole dev --interactive              drain, migrate, kill … by hand",
                        "  systole dev --example office --serve   with web UI and API",
                        "  systole dev --speed max --format json  for scripts")
                .description(
                        "",
                        "Without options it runs the founding scenario: two hosts, and two VMs with an ordering between"
                                + " them. Each host is drained, rebooted and refilled in turn, and no VM is ever stopped."
                                + " Interruptions are measured on the simulated hosts.",
                        "");
    }

    @Override
    public Integer call() throws InterruptedException {
        boolean isServed = serve.given().isPresent();
        boolean isInteractive = interactive.isGiven() || isServed;
        if (isInteractive && layout.isData())
            throw new Failure(
                    Failure.USAGE,
                    (isServed ? "--serve" : "--interactive") + " has no JSON or YAML output.");
        if (isServed && isMaxSpeed())
            throw new Failure(Failure.USAGE, "With --serve, --speed needs a number, not 'max'.");
        var document = new DevCib(this).read();
        var session =
                new DevSession(document, title(), pace(), seed.given().orElse(1L), Thread::sleep);
        MaintenanceSummary result =
                isServed
                        ? serve(session, serve.given().get())
                        : isInteractive ? runInteractive(session) : session.runDemo(view());
        print(layout.render(result::data, () -> String.join("\n", result.table()) + "\n"));
        if (!isInteractive && !layout.isData() && Terminal.isInteractive())
            out().println(
                            "To work with it in a browser: systole dev --serve, then open http://127.0.0.1:"
                                    + USUAL_PORT);
        save.given().ifPresent(path -> CibFiles.write(path, session.document()));
        return result.exitCode();
    }

    private String speed() {
        return speed.given().orElse(serve.given().isPresent() ? "1" : "30");
    }

    private ClockSpeed pace() {
        if (isMaxSpeed()) return new ClockSpeed.Max();
        try {
            int factor = Integer.parseInt(speed());
            if (factor > 0) return new ClockSpeed.Times(factor);
        } catch (NumberFormatException _) {
            // Reported below.
        }
        throw new Failure(
                Failure.USAGE,
                "--speed needs a number of simulated seconds per second, or 'max', not '"
                        + speed()
                        + "'");
    }

    private boolean isMaxSpeed() {
        return speed().equals("max");
    }

    private String title() {
        String cibTitle = new DevCib(this).title();
        return "Systole · "
                + cibTitle
                + (isMaxSpeed() ? "" : " · " + speed() + " times faster than life");
    }

    // ---- The terminal.

    private View view() {
        if (layout.isData()) return View.NONE;
        if (!isWatchedLive() || isMaxSpeed()) return new PlainView(out());
        Terminal.printOnExit(LiveView.restoration());
        return new LiveView(out(), title(), Terminal.presentHeight());
    }

    private boolean isWatchedLive() {
        return !plain.isGiven() && Terminal.isInteractive();
    }

    private static void requireFree(int port) {
        try {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
        } catch (IOException taken) {
            throw new Failure(
                    Failure.UNAVAILABLE,
                    "The cluster can't be served on port %d: %s. Choose another one, for example --serve=%d."
                            .formatted(port, taken.getMessage(), port + 1));
        }
    }

    private MaintenanceSummary serve(DevSession session, int port) throws InterruptedException {
        requireFree(port);
        try (var server = session.serve(port)) {
            out().println("The cluster is served on " + server.url());
            out().println("For other commands: export SYSTOLE_SERVER=" + server.url());
            return runInteractive(session);
        }
    }

    private MaintenanceSummary runInteractive(DevSession session) throws InterruptedException {
        if (file.given().filter(CibFiles.STANDARD_INPUT::equals).isPresent()) {
            throw new Failure(
                    Failure.USAGE, "Standard input can't supply both the CIB and the commands.");
        }
        var keyboard = new DevSession.Keyboard();
        if (isWatchedLive()) {
            var editor = new LineEditor(session.words());
            Thread.ofPlatform().daemon().start(() -> editor.read(keyboard));
            return session.runInteractive(keyboard, /* isScript= */ false, editor::printAbove);
        }
        Thread.ofVirtual().start(() -> readStandardInput(keyboard));
        return session.runInteractive(keyboard, /* isScript= */ true, line -> out().println(line));
    }

    private void readStandardInput(DevSession.Keyboard keyboard) {
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try {
            for (String line = in.readLine(); line != null; line = in.readLine())
                keyboard.typed(line);
        } catch (IOException _) {
            // A broken input counts as the end of the input.
        }
        // A served cluster keeps running after the end of the input, for its web UI and API.
        if (serve.given().isEmpty()) keyboard.closed();
    }
}
