package io.systole.http.feed;

import io.systole.cib.document.Element;
import io.systole.control.Cluster;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.assessment.status.HostStatus;
import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.cluster.edit.ConfigurationDifference;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.report.TaskFailure;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.past.history.ClusterEvent;
import io.systole.control.past.history.ClusterEventFinder;
import io.systole.http.feed.PendingCibs.Arrival;
import io.systole.model.Policy;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Keeps the state of a cluster current for the API, and publishes its changes as events. It works in a thread of its own, so
/// that readers don't wait for the scheduler. Only the first does after a time without any ([FeedDemand]).
public final class ClusterFeed implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ClusterFeed.class.getName());

    /// How long the thread waits for a new CIB before it looks for other changes.
    private static final Duration TICK = Duration.ofSeconds(1);

    /// The minimum age of a view before it is computed again merely because the scheduler's recheck time has passed.
    private static final Duration MIN_RECHECK_AGE = Duration.ofSeconds(10);

    /// The longest pause between two updates.
    private static final Duration MAX_PAUSE = Duration.ofSeconds(2);

    private static final TaskFailure OUT_OF_DATE =
            new TaskFailure(
                    /* host= */ Optional.empty(),
                    /* task= */ "state",
                    "This state is out of date: the present one can't be computed.",
                    "Use `crm_mon` meanwhile. This is a bug in Systole, please report it with the archive of `systole report`.");

    private final Cluster cluster;
    private final InstantSource time;
    private final Function<Optional<Policy>, Policy> policy;
    private final String name;
    private final PendingCibs pendingCibs = new PendingCibs();
    private final FeedDemand demand = new FeedDemand();
    private final EventLog events;
    private final DecisionWatch decisions;
    private final ClusterEventFinder eventFinder;
    private final EventCounts counts = new EventCounts();

    /// The fence history that was last read.
    private Reported<List<PastFencing>> fencings;

    /// The leftover domains that `latest` includes.
    private Reported<List<LeftoverDomain>> leftovers = new Reported.Known<>(List.of());

    private final Thread thread;
    private volatile FeedSnapshot latest;

    /// The newest CIB. It is newer than `latest` if computing the state from this CIB has failed.
    private Element newestCib;

    private volatile Duration updateTime = Duration.ZERO;

    private ClusterFeed(
            Cluster cluster,
            InstantSource time,
            Function<Optional<Policy>, Policy> policy,
            String name) {
        this.name = name;
        this.cluster = cluster;
        this.time = time;
        this.policy = policy;
        cluster.watch(document -> {
            pendingCibs.add(document, time.instant());
            if (pendingCibs.isFilling()) demand.use();
        });
        latest = LargeStackThread.call(() -> computeSnapshot(cluster.document()));
        newestCib = latest.document();
        events = new EventLog(latest.index());
        eventFinder = new ClusterEventFinder(latest.document(), time.instant());
        decisions = new DecisionWatch(new Arrival(latest.document(), latest.status().at()));
        fencings = cluster.fencings();
        thread = LargeStackThread.of("feed", this::run);
    }

    /// Starts the feed, and returns when the first state is known.
    ///
    /// @param policy takes the policy that the CIB names, and returns the one that decides
    /// @param name   the cluster's name, if the CIB has none
    public static ClusterFeed start(
            Cluster cluster,
            InstantSource time,
            Function<Optional<Policy>, Policy> policy,
            String name) {
        var feed = new ClusterFeed(cluster, time, policy, name);
        feed.thread.start();
        return feed;
    }

    public FeedSnapshot latest() {
        demand.awaitCurrent();
        return latest;
    }

    /// Returns the cluster as it is now, as the basis for changes. It may be newer than [#latest].
    public Snapshot present() {
        return new Snapshot(cluster.document(), time.instant(), policy, cluster.reports())
                .watchedBy(WorkDeadline::check);
    }

    /// Returns the latest status as JSON.
    public String json() {
        return latest().json(time.instant());
    }

    /// @param lastId the id of the last event that the reader has got, from this host's server or from another host's
    public EventReader read(Optional<String> lastId) {
        demand.use();
        return new EventReader(this, events, lastId);
    }

    /// Sends all readers a message about something that the CIB does not show.
    public void announce(String sentence) {
        events.add(latest.index(), List.of(new Event.News(time.instant(), sentence)));
    }

    public EventCounts counts() {
        return counts;
    }

    /// Returns the number of clients that listen to the events.
    public int readers() {
        return events.readers();
    }

    /// Returns how long it took to compute the latest state.
    public double seconds() {
        return updateTime.toMillis() / 1000.0;
    }

    @Override
    public void close() {
        thread.interrupt();
        events.close();
    }

    // ---- The thread.

    private void run() {
        try {
            boolean hasSlept = false;
            while (true) {
                List<Arrival> arrivals = pendingCibs.take(hasSlept ? Duration.ZERO : TICK);
                boolean hasChanged =
                        !arrivals.isEmpty() || isOutdated(latest.view()) || haveLeftoversChanged();
                if (hasChanged) updateTime = update(arrivals);
                else publishProgress();
                demand.caughtUp();
                if (hasChanged) pauseAfter(updateTime);
                if (readers() > 0) demand.use();
                hasSlept = hasChanged && demand.sleep();
            }
        } catch (InterruptedException closed) {
            // The feed was closed.
        }
    }

    /// Whether the leftover domains have changed, which happens without a change of the CIB.
    private boolean haveLeftoversChanged() {
        return !cluster.leftoverDomains().equals(leftovers);
    }

    /// Whether the view must be computed again although the CIB is unchanged: the hosts' reports differ, or the scheduler's
    /// recheck time has passed.
    private boolean isOutdated(ClusterView view) {
        if (!view.snapshot().reports().equals(cluster.reports())) return true;
        Instant now = time.instant();
        return view.outdated().filter(now::isAfter).isPresent()
                && now.isAfter(view.now().plus(MIN_RECHECK_AGE));
    }

    /// Pauses after an update, to leave at least half of a processor to others if the scheduler is slow.
    private static void pauseAfter(Duration updateTime) throws InterruptedException {
        Thread.sleep(updateTime.compareTo(MAX_PAUSE) < 0 ? updateTime : MAX_PAUSE);
    }

    /// Computes and publishes the new state, and returns how long that took. If it fails, the last state is marked as out
    /// of date.
    private Duration update(List<Arrival> arrivals) {
        long began = System.nanoTime();
        FeedSnapshot before = latest;
        try {
            publish(before, arrivals);
        } catch (RuntimeException | StackOverflowError failure) {
            // Report the failure once, and keep running: the next CIB may be computable again.
            if (!latest.status().failures().contains(OUT_OF_DATE)) {
                LOG.log(Level.ERROR, "The state of the cluster can't be computed", failure);
                ClusterStatus stale = latest.status().with(OUT_OF_DATE);
                latest =
                        FeedSnapshot.of(latest.snapshot(), latest.view(), stale, name)
                                .with(events.latest() + 1);
                events.add(latest.index(), List.of(Event.State.of(stale)));
            }
        }
        return Duration.ofNanos(System.nanoTime() - began);
    }

    /// Computes the state from the newest CIB, and sends the readers one batch of events with all that has changed. An
    /// [Arrival] is a CIB with the time at which it was received.
    private void publish(FeedSnapshot before, List<Arrival> arrivals) {
        if (!arrivals.isEmpty()) newestCib = arrivals.getLast().document();
        Element document = newestCib;
        FeedSnapshot now = computeSnapshot(document);
        var changes = StatusChanges.between(before.status(), now.status());
        changes.addAll(decisions.after(arrivals, now.view().isSettled()));
        if (isAnyLost(before) || isAnyLost(now)) changes.addAll(pollFencings());
        changes.addAll(collectNews(arrivals, now.status()));
        List<String> configuration = ConfigurationDifference.between(before.document(), document);
        if (!configuration.isEmpty())
            changes.add(new Event.Configuration(now.index(), configuration));
        changes.add(Event.State.of(now.status()));
        // Set the state first: a client that gets an event and then queries must find the change.
        // The state carries the number of the batch that is added next.
        latest = now.with(events.latest() + 1);
        events.add(now.index(), changes);
    }

    /// Returns whether a host is lost. Fencings are queried only then, because the query is slow.
    private static boolean isAnyLost(FeedSnapshot snapshot) {
        return snapshot.status().hosts().stream()
                .anyMatch(host -> host.state() == HostStatus.State.LOST);
    }

    /// Queries the fence history, remembers it, and returns an event for each entry that is new, the oldest first.
    private List<Event> pollFencings() {
        if (!(cluster.fencings() instanceof Reported.Known<List<PastFencing>> now))
            return List.of();
        // If no earlier query has succeeded, no fencing counts as new.
        List<PastFencing> known = fencings.orElse(now.value());
        fencings = now;
        return now.value().reversed().stream()
                .filter(fencing -> !known.contains(fencing))
                .<Event>map(Event.Fencing::new)
                .toList();
    }

    /// Runs the scheduler on the CIB, and remembers the leftover domains for [#haveLeftoversChanged].
    private FeedSnapshot computeSnapshot(Element document) {
        var snapshot =
                new Snapshot(document, time.instant(), policy, cluster.reports())
                        .watchedBy(WorkDeadline::check);
        var view = ClusterView.of(snapshot);
        var progress = cluster.migrationProgress();
        leftovers = cluster.leftoverDomains();
        return FeedSnapshot.of(
                snapshot,
                view,
                ClusterStatus.of(
                        snapshot, view, progress, leftovers, /* earlier= */ Optional.empty()),
                name);
    }

    /// Passes the CIBs to `eventFinder`, counts the events that they show, and returns a message for each.
    private List<Event> collectNews(List<Arrival> arrivals, ClusterStatus status) {
        var news = new ArrayList<Event>();
        Set<String> vms = status.vms().stream().map(PlacedResource::id).collect(Collectors.toSet());
        for (Arrival arrival : arrivals) {
            List<ClusterEvent> found = eventFinder.after(arrival.document(), arrival.at());
            found.forEach(it -> news.add(new Event.News(arrival.at(), it.message())));
            counts.add(
                    found,
                    eventFinder.endedDowntimes().stream()
                            .filter(it -> vms.contains(it.resource()))
                            .toList());
        }
        return news;
    }

    /// Sends the progress of the running migrations, which changes while the CIB does not.
    private void publishProgress() {
        boolean isMigrating =
                latest.status().resources().stream()
                        .anyMatch(it -> it.state() == PlacedResource.State.MIGRATING);
        if (!isMigrating) return;
        var progress = new ArrayList<Event>();
        cluster.migrationProgress()
                .orElse(Map.of())
                .forEach((resource, it) ->
                        progress.add(
                                new Event.Progress(
                                        resource,
                                        Optional.of(it.share()),
                                        it.rate(),
                                        it.left(),
                                        it.round(),
                                        it.throttle())));
        if (!progress.isEmpty()) events.add(latest.index(), progress);
    }
}
