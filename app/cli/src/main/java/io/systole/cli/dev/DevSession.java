package io.systole.cli.dev;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibWriter;
import io.systole.cli.dev.InteractiveSession.Input;
import io.systole.control.text.output.AnsiColors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/// One run of `systole dev`: creates the simulated cluster, and runs the maintenance demo or an interactive session on it.
public final class DevSession {
    public static final String PROMPT = "systole> ";

    private final DevCluster dev;
    private final String title;
    private final ClockSpeed pace;
    private Clock clock;

    /// Sleeps in real time, which paces the simulation.
    @FunctionalInterface
    public interface Clock {
        void pause(Duration real) throws InterruptedException;
    }

    /// @param document the CIB to simulate; its status is dropped
    public DevSession(Element document, String title, ClockSpeed pace, long seed, Clock clock) {
        this.dev = new DevCluster(document, seed);
        this.title = title;
        this.pace = pace;
        this.clock = clock;
    }

    /// Runs the demo, which drains and refills every host in turn.
    MaintenanceSummary runDemo(View view) throws InterruptedException {
        return MaintenanceSummary.of(dev, new Playback(dev, view, pace, clock).play());
    }

    /// Serves the API and the web UI of the cluster while this thread advances its time. The session then sleeps through a
    /// [SharedCluster], which lets the server's threads use the cluster during the pauses.
    public DevServer serve(int port) {
        var shared = new SharedCluster(dev.cluster(), clock);
        clock = shared;
        return new DevServer(shared, title, port);
    }

    /// A queue of typed lines, which another thread fills.
    public static final class Keyboard {
        private final BlockingQueue<Input> lines = new LinkedBlockingQueue<>();

        public void typed(String line) {
            lines.add(new Input.Line(line));
        }

        public void closed() {
            lines.add(new Input.End());
        }

        private Input next() {
            Input line = lines.poll();
            return line == null ? new Input.NothingYet() : line;
        }
    }

    /// Runs an interactive session that executes the typed lines.
    ///
    /// @param isScript the lines come from a file, not from a person
    public MaintenanceSummary runInteractive(
            Keyboard keyboard, boolean isScript, Consumer<String> output)
            throws InterruptedException {
        var io = new InteractiveSession.SessionIo(keyboard::next, output, isScript);
        return MaintenanceSummary.of(dev, new InteractiveSession(dev, io, pace, clock).run());
    }

    /// Returns the names of commands, hosts and resources, for tab completion.
    public List<String> words() {
        var words = new ArrayList<>(new Interpreter(dev, AnsiColors.NONE).words());
        dev.cluster().hosts().forEach(host -> words.add(host.name().value()));
        words.addAll(dev.cluster().resources().all());
        return words;
    }

    /// Returns the current CIB as XML, with its status.
    public String document() {
        return CibWriter.write(dev.cluster().document());
    }
}
