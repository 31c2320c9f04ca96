package io.systole.control.request.change;

import static java.util.stream.Collectors.joining;

import io.systole.cib.document.Element;
import io.systole.cib.status.ClusterShutdown;
import io.systole.cib.status.ForeignGuest;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.ShutdownSteps;
import io.systole.model.Interval;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The request of `systole shutdown`, which stops all resources until the hosts have rebooted. It may be repeated, and can then only
/// become stricter.
///
/// @param powersOff `--poweroff`: `systoled` then powers off each host
/// @param within `--within`: the time that all stops together may take
public record ShutDownCluster(boolean powersOff, Optional<Duration> within) implements Request {
    /// The end of the messages that say that the cluster is shut down.
    private static final String RETURN = "What ran starts again when all hosts have rebooted";

    @Override
    public Element in(Element document, Instant now) {
        return in(new Snapshot(document, now, named -> named.orElse(Policy.PACEMAKER)));
    }

    @Override
    public Element in(Snapshot cluster) {
        Optional<ClusterShutdown> earlier = cluster.shutdown().filter(ClusterShutdown::isInForce);
        Optional<Duration> limit =
                Stream.of(
                                earlier.flatMap(ClusterShutdown::stopLimit),
                                within.flatMap(it -> new ShutdownDuration(cluster).limitFor(it)))
                        .flatMap(Optional::stream)
                        .min(Comparator.naturalOrder());
        return ShutdownSteps.begun(
                        cluster,
                        powersOff || earlier.filter(ClusterShutdown::powersOff).isPresent(),
                        limit)
                .document();
    }

    @Override
    public Optional<String> objection(Element document) {
        return ClusterShutdown.in(document, Instant.EPOCH)
                .filter(it -> it.isInForce() && within.isEmpty() && (it.powersOff() || !powersOff))
                .map(_ -> "The shutdown has been requested already.");
    }

    @Override
    public Optional<RequestRefusal> refusal(ChangePlan plan) {
        if (within.isEmpty()) return Optional.empty();
        Duration least =
                new ShutdownDuration(plan.before())
                        .with(Optional.of(ShutdownDuration.SHORTEST_STOP));
        return within.filter(it -> it.compareTo(least) < 0)
                .map(it ->
                        "The stops don't fit into %s: they may take %s, even if each VM gets only %s. Allow at least that: %s"
                                .formatted(
                                        text(it),
                                        text(least),
                                        text(ShutdownDuration.SHORTEST_STOP),
                                        new ShutDownCluster(powersOff, Optional.of(least))
                                                .command()))
                .flatMap(RequestRefusal::of);
    }

    @Override
    public List<String> notes(ChangePlan plan) {
        var duration = new ShutdownDuration(plan.before());
        Optional<Duration> limit = plan.after().shutdown().flatMap(ClusterShutdown::stopLimit);
        var notes = new ArrayList<String>();
        if (!duration.order().isEmpty()) {
            notes.add(
                    duration.order().stream()
                            .map(NameList::and)
                            .collect(joining("; then ", "The order of the stops: ", ".")));
            notes.add(
                    "By their timeouts they take at most %s%s."
                            .formatted(
                                    text(duration.with(Optional.empty())),
                                    within.map(it ->
                                                    (duration.limitFor(it).isEmpty()
                                                                    ? ", which fits into "
                                                                    : ", which does NOT fit into ")
                                                            + text(it))
                                            .orElse("")));
        }
        if (!duration.hostsWithUnknownLimit().isEmpty())
            notes.add(
                    "It may take longer: systoled on %s has not reported how many stops can run at a time."
                            .formatted(NameList.and(duration.hostsWithUnknownLimit())));
        if (ShutdownSteps.mayBeThrottled(plan.changed()))
            notes.add(
                    "It may take longer: on a busy host, the cluster option load-threshold lets fewer stops run at a time.");
        limit.filter(it -> !duration.cutShortBy(it).isEmpty())
                .ifPresent(it ->
                        notes.add(
                                "The timeout of %s is cut to %s. A guest that is not off by then is ended by force."
                                        .formatted(
                                                NameList.and(duration.cutShortBy(it)), text(it))));
        if (plan.before().observe().primitives().stream()
                .flatMap(it -> it.pending().stream())
                .anyMatch(it -> it.task().changesState()))
            notes.add(
                    "The operations under way must end first, which takes extra time. Migrations are aborted if they can be.");
        List<String> left = ShutdownSteps.running(plan.atRest());
        if (!left.isEmpty()) notes.add(leftRunning(left));
        // A failing power supply does not wait, so this is no refusal.
        for (NodeName host : plan.before().hosts())
            for (ForeignGuest guest : plan.before().observe().foreignGuests(host))
                notes.add(
                        "Warning: %s, and is not shut down, although its storage may stop. Shut it down first."
                                .formatted(guest.describe(host)));
        if (powersOff) notes.add(powerOff(plan.before()));
        return notes;
    }

    private static String powerOff(Snapshot cluster) {
        var without =
                cluster.hosts().stream()
                        .filter(it ->
                                CibValues.isOnline(cluster.document(), it)
                                        && cluster.reports().prechecks().boot(it).isEmpty())
                        .toList();
        return "The hosts power off"
                + (without.isEmpty()
                        ? "."
                        : ", except for %s, where systoled does not report: run `systemctl poweroff` there."
                                .formatted(NameList.and(without)));
    }

    @Override
    public boolean isUrgent() {
        return true;
    }

    @Override
    public Progress progress(ClusterView view) {
        Snapshot cluster = view.snapshot();
        ClusterShutdown shutdown =
                cluster.shutdown().filter(ClusterShutdown::isInForce).orElse(null);
        if (shutdown == null)
            return new Progress.Blocked(
                    "The shutdown was ended meanwhile. `systole status` shows what runs.");
        boolean isLeaving =
                cluster.hosts().stream()
                        .anyMatch(it -> CibValues.isShuttingDown(view.document(), it));
        if (!(view.isSettled() || isLeaving) || !ShutdownSteps.isComplete(cluster))
            return new Progress.UnderWay("");
        var problems = new ArrayList<String>();
        if (!ShutdownSteps.running(cluster).isEmpty())
            problems.add(leftRunning(ShutdownSteps.running(cluster)));
        ShutdownSteps.failedStops(cluster)
                .forEach(it ->
                        problems.add(
                                "The stop of %s has failed, so it may still run.".formatted(it)));
        String next =
                shutdown.powersOff()
                        ? powerOff(cluster) + " " + RETURN + "."
                        : RETURN + ", or after: " + new CancelShutdown().command();
        return problems.isEmpty()
                ? new Progress.Done(
                        "Everything is stopped"
                                + (shutdown.powersOff()
                                        ? ". "
                                        : ", and the hosts may be shut down. ")
                                + next)
                : new Progress.Blocked(
                        String.join("\n", problems) + "\nAll else is stopped. " + next);
    }

    private static String leftRunning(List<String> resources) {
        return "The cluster can NOT stop %s. `systole why %s` shows the cause."
                .formatted(NameList.and(resources), resources.getFirst());
    }

    private static String text(Duration time) {
        return new Interval(time.toMillis()).readable();
    }

    @Override
    public String continuationMessage() {
        return "The shutdown continues. `systole status` shows the progress, `systole shutdown --cancel` ends it.";
    }

    @Override
    public String command() {
        return "systole shutdown"
                + (powersOff ? " --poweroff" : "")
                + within.map(it -> " --within %ds".formatted(Math.ceilDiv(it.toMillis(), 1000)))
                        .orElse("");
    }

    /// Parses the value of `--within`. Unlike Pacemaker it takes no `1m30s` for one minute, nor `10` for ten seconds.
    public static Optional<Duration> parseWithin(String text) {
        return text.matches("[1-9]\\d{0,5}(s|m|min|h)")
                ? Interval.parse(text).map(Interval::toDuration)
                : Optional.empty();
    }
}
