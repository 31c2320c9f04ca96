package io.systole.cli.dev;

import io.systole.control.cluster.view.HostState;
import io.systole.control.text.format.HostStateText;
import io.systole.control.text.output.AnsiColors;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The main loop of `systole dev --interactive`: executes the lines of a person or a script, advances the simulated time, and
/// prints events.
final class InteractiveSession {
    private static final Duration LONGEST_WAIT = Duration.ofHours(2);

    /// Ends a line of a script after which the session does not wait for the cluster.
    private static final String BACKGROUND = "&";

    /// The result of polling the input.
    sealed interface Input {
        record Line(String text) implements Input {}

        record NothingYet() implements Input {}

        record End() implements Input {}
    }

    /// The session's input and output.
    ///
    /// @param isScript whether to echo each line, and to wait after it until the cluster is idle
    record SessionIo(Supplier<Input> input, Consumer<String> output, boolean isScript) {}

    private final DevCluster dev;
    private final Interpreter interpreter;
    private final SessionIo io;
    private final ClockSpeed pace;
    private final DevSession.Clock clock;
    private int printedEvents;

    /// The deadline of the current wait; empty if the session is not waiting. No line is read during a wait.
    private Optional<Instant> waitDeadline;

    /// Whether the wait lasts until its deadline even if the cluster is idle.
    private boolean isSleeping;

    /// False once any wait has timed out before the cluster became idle.
    private boolean isSettled = true;

    InteractiveSession(DevCluster dev, SessionIo io, ClockSpeed pace, DevSession.Clock clock) {
        this.dev = dev;
        this.interpreter = new Interpreter(dev, io.isScript() ? AnsiColors.NONE : AnsiColors.ANSI);
        this.io = io;
        this.pace = pace;
        this.clock = clock;
        // The first line is read when the hosts have booted.
        this.waitDeadline = Optional.of(dev.now().plus(LONGEST_WAIT));
    }

    MaintenanceDemo.Ending run() throws InterruptedException {
        io.output().accept("The hosts are starting. Type 'help' for a list of commands.");
        while (true) {
            if (continueWait()) {
                advanceTime();
                continue;
            }
            switch (io.input().get()) {
                case Input.NothingYet() -> advanceTime();
                case Input.End() -> {
                    return ending();
                }
                case Input.Line(var text) -> {
                    if (text.strip().startsWith("#")) continue;
                    if (io.isScript()) io.output().accept(DevSession.PROMPT + text);
                    boolean isBackground = text.strip().endsWith(BACKGROUND);
                    Instant before = dev.now();
                    switch (interpreter.reply(text.replaceFirst(BACKGROUND + "\\s*$", ""))) {
                        case Interpreter.Reply.Output(var lines) -> {
                            lines.forEach(io.output());
                            // A command that advanced the time has printed the events itself.
                            if (dev.now().isAfter(before))
                                printedEvents += dev.eventsAfter(printedEvents).size();
                            if (io.isScript() && !isBackground) beginWait();
                        }
                        case Interpreter.Reply.Wait() -> beginWait();
                        case Interpreter.Reply.Pass(var time) -> {
                            waitDeadline = Optional.of(dev.now().plus(time));
                            isSleeping = true;
                        }
                        case Interpreter.Reply.Quit() -> {
                            return ending();
                        }
                    }
                }
            }
        }
    }

    /// Returns how the session ended, with the hosts that could not be drained.
    private MaintenanceDemo.Ending ending() {
        var blocked = new ArrayList<>(interpreter.refusedDrains());
        for (var host : dev.cluster().hosts()) {
            NodeName name = host.name();
            if (dev.view().host(name) instanceof HostState.Blocked it)
                blocked.add(HostStateText.blocked(name, it));
        }
        return new MaintenanceDemo.Ending(List.copyOf(blocked), isSettled);
    }

    /// Suspends the reading of lines until the cluster is idle.
    private void beginWait() {
        isSleeping = false;
        waitDeadline = Optional.of(dev.now().plus(LONGEST_WAIT));
    }

    /// Ends the current wait if it is over, and returns whether the session is still waiting.
    private boolean continueWait() {
        if (waitDeadline.isEmpty()) return false;
        boolean isOver = !dev.now().isBefore(waitDeadline.get());
        if (!isSleeping && isOver) {
            isSettled = false;
            io.output().accept("The cluster has not become idle.");
        }
        if (isOver || (!isSleeping && (dev.isIdle() || isSwitchedOff())))
            waitDeadline = Optional.empty();
        return waitDeadline.isPresent();
    }

    /// Returns whether no host is up, and none will boot by itself. Without a future event, `nextEvent` is the present.
    private boolean isSwitchedOff() {
        return dev.cluster().hosts().stream().noneMatch(it -> it.isUp())
                && !dev.nextEvent().isAfter(dev.now());
    }

    /// Advances the time by one frame, and prints new events. At maximum speed it jumps to the next event, but only during a
    /// wait.
    private void advanceTime() throws InterruptedException {
        switch (pace) {
            case ClockSpeed.Max() -> {
                if (waitDeadline.isEmpty()) clock.pause(Playback.FRAME);
                else if (isSleeping
                        && (isSwitchedOff() || dev.nextEvent().isAfter(waitDeadline.get())))
                    dev.runTo(waitDeadline.get());
                else dev.step();
            }
            case ClockSpeed.Times times -> {
                clock.pause(Playback.FRAME);
                dev.runTo(dev.now().plus(times.of(Playback.FRAME)));
            }
        }
        var events = dev.eventsAfter(printedEvents);
        printedEvents += events.size();
        events.stream().map(PlainView::line).flatMap(String::lines).forEach(io.output());
    }
}
