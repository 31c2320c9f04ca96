package io.systole.cli.dev;

import io.systole.control.execution.OperatedCluster.Event;
import io.systole.control.text.Display;
import io.systole.control.text.WrappedText;
import java.io.PrintWriter;
import java.util.List;

/// A line per event, with the simulated time. For files, pipes and people who scroll.
record PlainView(PrintWriter out) implements View {
    @Override
    public void show(DevCluster dev, String headline, List<Event> news) {
        for (Event event : news) out.println(line(event));
        if (!news.isEmpty()) out.flush();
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
