package io.systole.cli.dev;

import io.systole.control.execution.OperatedCluster.Event;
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
        return ClusterPicture.clock(event.at()) + "  " + event.sentence();
    }

    @Override
    public void close() {
        out.println();
        out.flush();
    }
}
