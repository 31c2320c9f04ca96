package io.systole.cli.dev;

import io.systole.control.request.execution.OperatedCluster.Event;
import io.systole.control.text.output.AnsiColors;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/// Shows the hosts, VMs and latest events of the `systole dev` demo, redrawn in place with ANSI escape sequences.
final class LiveView implements View {
    private static final String HOME = "\u001b[H";
    private static final String CLEAR_LINE = "\u001b[K";
    private static final String CLEAR_BELOW = "\u001b[J";
    private static final String CLEAR_ALL = "\u001b[2J";

    /// Hides the cursor, and turns off line wrapping.
    private static final String BEGIN = "\u001b[?25l\u001b[?7l";

    private static final String END = "\u001b[?7h\u001b[?25h";
    private static final int MAX_EVENTS = 8;
    private static final int MIN_EVENTS = 3;

    private final PrintWriter out;
    private final String title;
    private final IntSupplier height;
    private final List<Event> recentEvents = new ArrayList<>();
    private boolean begun;

    /// @param height how many lines the terminal has now
    LiveView(PrintWriter out, String title, IntSupplier height) {
        this.out = out;
        this.title = title;
        this.height = height;
    }

    @Override
    public void show(DevCluster dev, String headline, List<Event> events) {
        recentEvents.addAll(events);
        while (recentEvents.size() > MAX_EVENTS) recentEvents.removeFirst();
        if (!begun) out.print(CLEAR_ALL + BEGIN);
        begun = true;
        out.print(HOME);
        for (String line : lines(dev, headline)) out.print(line + CLEAR_LINE + "\n");
        out.print(CLEAR_BELOW);
        out.flush();
    }

    private List<String> lines(DevCluster dev, String headline) {
        var table = SimulatedState.of(dev, AnsiColors.ANSI);
        var lines = new ArrayList<String>();
        lines.add(AnsiColors.ANSI.strong(title) + "   " + SimulatedState.clock(dev.now()));
        lines.add(headline);
        lines.add("");
        lines.addAll(table.hosts());
        lines.add("");
        int terminal = height.getAsInt();
        // Leave room for the events, the blank line before them, and the cursor's line.
        int room = terminal - lines.size() - MIN_EVENTS - 2;
        lines.addAll(table.vms(room));
        lines.add("");
        int eventRoom = Math.clamp(terminal - lines.size() - 1, 1, MAX_EVENTS);
        int from = Math.max(0, recentEvents.size() - eventRoom);
        for (Event event : recentEvents.subList(from, recentEvents.size())) {
            lines.add(
                    AnsiColors.ANSI.faint(SimulatedState.clock(event.at()))
                            + "  "
                            + event.sentence());
        }
        return lines;
    }

    /// Returns the escape sequences that restore the terminal if the view is interrupted.
    static String restoration() {
        return END;
    }

    @Override
    public void close() {
        out.print(END + "\n");
        out.flush();
    }
}
