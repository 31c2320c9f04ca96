package io.systole.control.request;

import io.systole.control.CibDocument;
import io.systole.control.ClusterView;
import io.systole.control.DomainTrouble;
import io.systole.control.request.OperatedCluster.Event;
import io.systole.control.text.WaitingText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/// Waits until a goal is reached. Meanwhile it reports events, and makes the changes that are due after a request.
public final class ProgressWatcher {
    /// After so long without news it tells what is waited for.
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(20);

    private final OperatedCluster cluster;
    private final Consumer<Event> news;
    private final RequestScope scope = new RequestScope();
    private int told;
    private Instant lastNews;
    private String awaited = "";
    private List<DomainTrouble> troubles = List.of();

    /// @param news gets the events from now on, as far as they are in [#scope]
    public ProgressWatcher(OperatedCluster cluster, Consumer<Event> news) {
        this.cluster = cluster;
        this.news = news;
        this.lastNews = cluster.now();
        this.told = cluster.eventsAfter(0).size();
    }

    public RequestScope scope() {
        return scope;
    }

    /// @param latest when to give up
    /// @return under way only if the time was up
    public Progress until(Function<ClusterView, Progress> goal, Instant latest)
            throws InterruptedException {
        String lastNote = "";
        String toldNote = "";
        lastNews = cluster.now();
        while (true) {
            boolean isChanged = cluster.followUp();
            ClusterView view = cluster.view();
            Progress progress =
                    CibDocument.isAnyHostOnline(view.document())
                            ? goal.apply(view)
                            : Progress.notJoined();
            if (progress instanceof Progress.UnderWay(var note)) {
                if (!note.isEmpty() && !note.equals(toldNote)) {
                    cluster.tell(note);
                    toldNote = note;
                }
                lastNote = note;
            }
            tellTroubles();
            tellNews();
            boolean isOver = !isChanged && !(progress instanceof Progress.UnderWay);
            if (isOver) return progress;
            if (cluster.now().isAfter(latest)) return new Progress.UnderWay(lastNote);
            if (lastNote.isEmpty()) breakSilence();
            cluster.pause();
        }
    }

    private void tellTroubles() {
        List<DomainTrouble> known = troubles;
        troubles = cluster.cluster().domainTroubles();
        for (DomainTrouble it : troubles) if (!known.contains(it)) cluster.tell(it.sentence());
    }

    private void tellNews() {
        var events = cluster.eventsAfter(told);
        told += events.size();
        for (Event event : events)
            if (event.source().map(scope::follow).orElse(true)) {
                lastNews = cluster.now();
                news.accept(event);
            }
    }

    private void breakSilence() {
        if (cluster.now().isBefore(lastNews.plus(LONGEST_SILENCE))) return;
        lastNews = cluster.now();
        String now = WaitingText.of(cluster.view()).orElse(awaited);
        if (!now.equals(awaited)) cluster.tell(now);
        awaited = now;
    }
}
