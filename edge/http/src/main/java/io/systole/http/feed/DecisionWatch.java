package io.systole.http.feed;

import io.systole.control.history.CibUpdate;
import io.systole.control.history.ClusterHistory;
import io.systole.control.history.JournalEntry;
import io.systole.http.feed.PendingCibs.Arrival;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the decisions that are being carried out.
final class DecisionWatch {
    /// How many documents are kept while the cluster does not come to rest.
    private static final int MOST = 2000;

    /// Since the cluster was at rest.
    private final List<JournalEntry> entries = new ArrayList<>();

    private final Map<String, Decision> reported = new HashMap<>();

    DecisionWatch(Arrival first) {
        add(first);
    }

    private void add(Arrival arrival) {
        entries.add(
                new JournalEntry(
                        arrival.at(), new CibUpdate(arrival.document(), Optional.empty())));
    }

    /// The decisions that are new, or of which more is known now.
    List<Event> after(List<Arrival> arrivals, boolean isAtRest) {
        arrivals.forEach(this::add);
        var news = new ArrayList<Event>();
        ClusterHistory.of(entries).decisions().stream()
                .map(Decision::of)
                .filter(decision -> !decision.equals(reported.put(decision.number(), decision)))
                .forEach(decision -> news.add(new Event.Decided(decision)));
        if (isAtRest || entries.size() > MOST) {
            entries.subList(0, entries.size() - 1).clear();
            reported.clear();
        }
        return news;
    }
}
