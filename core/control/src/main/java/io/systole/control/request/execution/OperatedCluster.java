package io.systole.control.request.execution;

import io.systole.cib.document.Element;
import io.systole.control.Cluster;
import io.systole.control.ClusterReply;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.view.UnfinishedMigrations;
import io.systole.control.cluster.view.UnfinishedMigrations.Danger;
import io.systole.control.cluster.workflow.FailedCheckNotes;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.control.past.history.ClusterEvent;
import io.systole.control.past.history.ClusterEventFinder;
import io.systole.control.request.change.Progress;
import io.systole.model.Policy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// Wraps a [Cluster] for commands and API requests: collects its events, caches the scheduler's view, and submits changes.
///
/// The cluster may report changes from any thread. Everything else must be called from one thread.
///
/// Each change of the CIB aborts the running transition, and under Pacemaker's rules that can restart a VM that is
/// migrating. So [#change(Element, Element)] holds such a change back, or refuses it.
public final class OperatedCluster {
    /// Something that has happened, as a sentence.
    ///
    /// @param source the event in the cluster; empty for a message from [#announce]
    public record Event(Instant at, String sentence, Optional<ClusterEvent> source) {}

    /// Decides how long a change waits for a migration that it would break.
    public interface Patience {
        /// Waits until the goal is reached, and returns false if it gives up before that.
        boolean await(Function<ClusterView, Progress> goal);
    }

    /// The age up to which a view is reused even if the scheduler's next decision is due. In a large cluster a decision may take
    /// seconds.
    private static final Duration LONGEST_VIEW = Duration.ofSeconds(10);

    private final Cluster cluster;
    private final ClusterTime time;
    private final Function<Optional<Policy>, Policy> policy;

    /// The user in whose name changes are made; present only in an instance from [#forRequest].
    private final Optional<String> user;

    private final List<Event> events = new ArrayList<>();

    /// By default a change does not wait at all.
    private Patience patience = _ -> false;

    /// The cached view, and below it the status that was computed from this view.
    private Optional<ClusterView> view = Optional.empty();

    private Optional<ClusterStatus> knownStatus = Optional.empty();

    /// @param policy takes the policy that the CIB names, and returns the one to use
    public OperatedCluster(
            Cluster cluster, ClusterTime time, Function<Optional<Policy>, Policy> policy) {
        this(cluster, time, policy, Optional.empty());
        var eventFinder = new ClusterEventFinder(cluster.document(), time.instant());
        cluster.watch(document -> changed(eventFinder, document));
    }

    private OperatedCluster(
            Cluster cluster,
            ClusterTime time,
            Function<Optional<Policy>, Policy> policy,
            Optional<String> user) {
        this.cluster = cluster;
        this.time = time;
        this.policy = policy;
        this.user = user;
    }

    /// Returns an instance for a single request of a user. It collects no events from the cluster.
    public static OperatedCluster forRequest(
            Cluster cluster,
            ClusterTime time,
            Function<Optional<Policy>, Policy> policy,
            String user) {
        return new OperatedCluster(cluster, time, policy, Optional.of(user));
    }

    // ---- Events.

    private synchronized void changed(ClusterEventFinder eventFinder, Element document) {
        for (ClusterEvent event : eventFinder.after(document, time.instant()))
            events.add(new Event(time.instant(), event.message(), Optional.of(event)));
    }

    public synchronized void announce(String sentence) {
        events.add(new Event(time.instant(), sentence, Optional.empty()));
    }

    /// Returns all events after the first `known` ones.
    public synchronized List<Event> eventsAfter(int known) {
        return List.copyOf(events.subList(known, events.size()));
    }

    // ---- State.

    public Instant now() {
        return time.instant();
    }

    /// Waits a short time.
    public void pause() throws InterruptedException {
        time.pause();
    }

    /// Returns the underlying cluster, for operations that don't change the CIB, such as fencing.
    public Cluster cluster() {
        return cluster;
    }

    public Element document() {
        return cluster.document();
    }

    /// Returns the current state of the cluster.
    public Snapshot snapshot() {
        return new Snapshot(cluster.document(), now(), policy, cluster.reports());
    }

    public ClusterStatus status() {
        return status(view());
    }

    /// Returns the status at the time of this view, even if the cluster has changed since.
    public ClusterStatus status(ClusterView present) {

        // The cached status is reused only if it belongs to this view.
        return ClusterStatus.of(
                snapshot().with(present.document()),
                present,
                cluster.migrationProgress(),
                cluster.leftoverDomains(),
                knownStatus.filter(
                        _ -> view.filter(it -> it.snapshot() == present.snapshot()).isPresent()));
    }

    /// Seeds the cache with a view and its status. They are used for as long as the view is current.
    public OperatedCluster withCachedView(ClusterView knownView, ClusterStatus status) {
        view = Optional.of(knownView);
        knownStatus = Optional.of(status);
        return this;
    }

    /// Returns the current view. It is computed again only if the cluster has changed or the next decision is due.
    public ClusterView view() {
        Snapshot present = snapshot();
        boolean isCurrent =
                view.filter(it -> it.document() == present.document())
                        .filter(it -> it.snapshot().reports().equals(present.reports()))
                        .filter(it -> !isOutdated(it))
                        .isPresent();
        if (!isCurrent) {
            view = Optional.of(ClusterView.of(present));
            knownStatus = Optional.empty();
        }
        return view.orElseThrow();
    }

    /// Whether the time alone may have changed the scheduler's decision, and the view is older than [#LONGEST_VIEW].
    private boolean isOutdated(ClusterView old) {
        return old.outdated().filter(now()::isAfter).isPresent()
                && now().isAfter(old.now().plus(LONGEST_VIEW));
    }

    // ---- Changes.

    /// Applies the function to the present CIB, and writes the result like [#change(Element, Element)]. After a concurrent
    /// change of the configuration it does both again.
    public ClusterReply change(UnaryOperator<Element> request) {
        return changeWhile(_ -> true, request);
    }

    /// Writes the configuration of `changed`, once that breaks no migration. Refuses it if the [Patience] ends before that.
    ///
    /// @param basis the CIB from which `changed` was derived
    public ClusterReply change(Element basis, Element changed) {
        if (CibValues.hasSameConfiguration(basis, changed)) return changeAtOnce(basis, changed);
        Optional<Danger> danger = danger(changed);
        if (danger.isPresent() && !awaitMigrations(changed))
            return new ClusterReply.Refused(danger.get().refusal());
        return changeAtOnce(basis, changed);
    }

    /// Like [#change(UnaryOperator)], for a request that a concurrent change may invalidate.
    ///
    /// @param isValid whether the request still does in this CIB what the operator has asked for
    public ClusterReply changeWhile(Predicate<Element> isValid, UnaryOperator<Element> request) {
        return cluster.update(basis ->
                isValid.test(basis)
                        ? change(basis, request.apply(basis))
                        : new ClusterReply.Refused(ClusterReply.Outdated.REASON));
    }

    /// Lets changes wait for migrations. Without this they are refused instead.
    public void setPatience(Patience newPatience) {
        patience = newPatience;
    }

    /// Returns the harm that writing this configuration now would do to a running migration. A clean-up aborts the transition,
    /// too: for that, pass the present CIB.
    public Optional<Danger> danger(Element changed) {
        return new UnfinishedMigrations(snapshot()).endangers(changed);
    }

    /// Waits until there is no [#danger]. Returns false if the [Patience] ends first.
    boolean awaitMigrations(Element changed) {
        var progressByCib = new IdentityHashMap<Element, Progress>();
        return patience.await(now -> {
            // Simulating takes several plans, so do it once for each CIB.
            progressByCib.keySet().removeIf(it -> it != now.document());
            return progressByCib.computeIfAbsent(
                    now.document(),
                    _ ->
                            new UnfinishedMigrations(now.snapshot())
                                    .endangers(changed)
                                    .<Progress>map(it ->
                                            new Progress.UnderWay(
                                                    "Waiting, because " + it.cause() + "."))
                                    .orElseGet(() -> new Progress.Done("")));
        });
    }

    /// Like [#change(UnaryOperator)], but writes like [#changeAtOnce(Element, Element)].
    public ClusterReply changeAtOnce(UnaryOperator<Element> request) {
        return cluster.update(basis -> changeAtOnce(basis, request.apply(basis)));
    }

    /// Writes the configuration even if that breaks a migration. This is for what can't wait, such as a fencing.
    public ClusterReply changeAtOnce(Element basis, Element changed) {
        return user.map(it -> cluster.change(basis, changed, it))
                .orElseGet(() -> cluster.change(basis, changed));
    }

    /// Removes the meta-attributes that note a resource's failed checks. Call this after a clean-up, because a failure that is
    /// still in a history would be noted again.
    public ClusterReply dismissFailedChecks(String resource) {
        return cluster.update(basis -> {
            Element changed = FailedCheckNotes.dismissed(basis, resource);
            return CibValues.hasSameConfiguration(basis, changed)
                    ? ClusterReply.accepted()
                    : change(basis, changed);
        });
    }

    /// Makes the next change that is due after a request.
    ///
    /// @return whether a change was made
    public boolean followUp() {
        ClusterView now = view();
        return PendingChanges.due(now)
                .map(changed -> changeAtOnce(now.document(), changed).isAccepted())
                .orElse(false);
    }
}
