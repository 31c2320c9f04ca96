package io.systole.cli.dev;

import io.systole.control.request.execution.OperatedCluster.Event;
import io.systole.control.text.format.Display;
import io.systole.control.text.format.WrappedText;
import java.io.PrintWriter;
import java.util.List;

/// Shows the `systole dev` demo as one line per event, with the simulated time. It suits files, pipes and scrollback.
record PlainView(PrintWriter out) implements View {
    @Override
    public void show(DevCluster dev, String headline, List<Event> events) {
        for (Event event : events) out.println(line(event));
        if (!events.isEmpty()) out.flush();
    }

    static String line(Event event) {
        return new WrappedText(Display.PORTABLE)
                .labelled(SimulatedState.clock(event.at()) + "  ", event.sentence())
                .toString()
                .stripTrailing();
    }

    @Override
    public void close() {
        out.println();
        out.flush();
    }
}
