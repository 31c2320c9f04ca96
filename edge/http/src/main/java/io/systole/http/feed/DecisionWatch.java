package io.systole.http.feed;

import io.systole.control.past.history.CibUpdate;
import io.systole.control.past.history.ClusterHistory;
import io.systole.control.past.history.JournalEntry;
import io.systole.http.feed.PendingCibs.Arrival;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Derives from the incoming CIBs which decisions are being carried out, for the events of a [ClusterFeed].
final class DecisionWatch {
    /// The maximum number of CIBs that are kept while the cluster stays busy.
    private static final int MAX_CIBS = 2000;

    /// The CIBs since the cluster last had nothing to do.
    private final List<JournalEntry> entries = new ArrayList<>();

    /// The last reported form of each decision, by its number.
    private final Map<String, Decision> reported = new HashMap<>();

    DecisionWatch(Arrival first) {
        add(first);
    }

    private void add(Arrival arrival) {
        entries.add(
                new JournalEntry(
                        arrival.at(),
                        new CibUpdate(arrival.document(), /* patch= */ Optional.empty())));
    }

    /// Records the new CIBs, and returns an event for each decision that is new, or whose details have changed.
    ///
    /// @param isAtRest whether the cluster has nothing left to do. All decisions are then complete, so only the last CIB is
    ///     kept
    List<Event> after(List<Arrival> arrivals, boolean isAtRest) {
        arrivals.forEach(this::add);
        var news = new ArrayList<Event>();
        for (var past : ClusterHistory.of(entries).decisions()) {
            Decision decision = Decision.of(past);
            Decision former = reported.put(decision.number(), decision);
            if (!decision.equals(former)) news.add(new Event.Decided(decision));
        }
        if (isAtRest || entries.size() > MAX_CIBS) {
            entries.subList(0, entries.size() - 1).clear();
            reported.clear();
        }
        return news;
    }
}
