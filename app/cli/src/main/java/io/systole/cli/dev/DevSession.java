package io.systole.cli.dev;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibWriter;
import io.systole.cli.dev.InteractiveSession.Input;
import io.systole.control.output.AnsiColors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/// One run of `systole dev`.
public final class DevSession {
    public static final String PROMPT = "systole> ";

    private final DevCluster dev;
    private final String title;
    private final ClockSpeed pace;
    private Clock clock;

    /// Lets real time pass.
    @FunctionalInterface
    public interface Clock {
        void pause(Duration real) throws InterruptedException;
    }

    /// @param document the configuration to play; its status is dropped
    public DevSession(Element document, String title, ClockSpeed pace, long seed, Clock clock) {
        this.dev = new DevCluster(document, seed);
        this.title = title;
        this.pace = pace;
        this.clock = clock;
    }

    /// Empties and refills every host in turn.
    MaintenanceSummary play(View view) throws InterruptedException {
        return MaintenanceSummary.of(dev, new Playback(dev, view, pace, clock).play());
    }

    /// Serves the API and the web page of the cluster while this thread lets its time pass.
    public DevServer serve(int port) {
        var shared = new SharedCluster(dev.cluster(), clock);
        clock = shared;
        return new DevServer(shared, title, port);
    }

    /// Lines that have been typed; filled by another thread.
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

    /// Does what is typed.
    ///
    /// @param isScript the lines come from a file, not from a person
    public MaintenanceSummary converse(Keyboard keyboard, boolean isScript, Consumer<String> output)
            throws InterruptedException {
        var partner = new InteractiveSession.Partner(keyboard::next, output, isScript);
        return MaintenanceSummary.of(dev, new InteractiveSession(dev, partner, pace, clock).run());
    }

    /// The words that a command can consist of.
    public List<String> words() {
        var words = new ArrayList<>(new Interpreter(dev, AnsiColors.NONE).words());
        dev.cluster().hosts().forEach(host -> words.add(host.name().value()));
        words.addAll(dev.cluster().resources().all());
        return words;
    }

    /// The document as it is now, with its status.
    public String document() {
        return CibWriter.write(dev.cluster().document());
    }
}
