package io.systole.http.api;

import io.systole.control.CibDocument;
import io.systole.control.Cluster;
import io.systole.control.Snapshot;
import io.systole.control.request.ChangePlan;
import io.systole.control.request.MaintenanceRequests;
import io.systole.control.request.Progress;
import io.systole.control.request.Request;
import io.systole.http.feed.ClusterFeed;
import io.systole.model.NodeName;
import io.systole.scheduler.outage.ResourceImpact.Outage;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Carries out requests as the command line does, but does not wait for their end.
final class Changes {
    private static final System.Logger LOG = System.getLogger(Changes.class.getName());

    /// A script that has gone wild shall not keep the cluster busy.
    private static final int CHANGES_A_MINUTE = 300;

    /// How often to plan again if the configuration has changed.
    private static final int ATTEMPTS = 5;

    private final Cluster cluster;
    private final ClusterFeed feed;
    private final Questions questions;
    private final RateLimit limit = new RateLimit(CHANGES_A_MINUTE);

    Changes(Cluster cluster, ClusterFeed feed, Questions questions) {
        this.cluster = cluster;
        this.feed = feed;
        this.questions = questions;
    }

    /// Whether planned interruptions stop a request.
    enum Outages {
        ACCEPTED,
        REFUSED;

        static Outages accepted(boolean areAccepted) {
            return areAccepted ? ACCEPTED : REFUSED;
        }
    }

    private record Checked(ChangePlan plan, Optional<String> refusal) {}

    /// What is kept of it where the document has no place for it.
    static void log(Call call, String command) {
        // A reason has no lines of its own: they might look like those of others.
        String reason =
                call.reason().map(it -> " (" + it.replaceAll("\\p{Cntrl}", " ") + ")").orElse("");
        LOG.log(Level.INFO, "{0}: {1}{2}", call.user().name(), command, reason);
    }

    void make(Call call, Request request, Outages outages) throws InterruptedException {
        User user = call.user();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Snapshot now = feed.present();
            if (isMade(request, now)) return;
            limit.check(user.name(), user.name() + " has made too many changes.");
            Checked checked =
                    questions.work(() -> {
                        var plan = ChangePlan.of(now, request, call.reason());
                        return new Checked(plan, request.refusal(plan));
                    });
            check(checked.refusal());
            ChangePlan plan = checked.plan();
            List<String> interrupted = plan.needingConsent(request);
            if (outages == Outages.REFUSED && !interrupted.isEmpty())
                throw interruption(
                        plan.outages().stream()
                                .filter(outage -> interrupted.contains(outage.resource()))
                                .toList());
            if (outages == Outages.REFUSED && !plan.overriddenPins().isEmpty())
                throw Refusal.wouldInterrupt(
                        plan.overriddenPins().stream()
                                .map(ChangePlan.OverriddenPin::tell)
                                .collect(Collectors.joining(" ")));
            Optional<String> refusal = cluster.change(now.document(), plan.changed(), user.name());
            if (refusal.isEmpty()) {
                limit.count(user.name());
                log(call, request.command());
                return;
            }
            if (CibDocument.isSame(now.document(), cluster.document()))
                throw refusal("The cluster refused it: " + refusal.get());
        }
        throw Refusal.of(
                503, "Busy", "The configuration changes all the time.", "Try again later.");
    }

    /// Refuses a maintenance run that would get stuck at one of its hosts.
    void checkRun(List<NodeName> hosts) throws InterruptedException {
        Snapshot now = feed.present();
        for (NodeName host : hosts)
            check(
                    questions.work(() ->
                            MaintenanceRequests.obstacle(
                                    ChangePlan.of(
                                            now,
                                            new Request.DrainHosts(
                                                    List.of(host), Optional.empty())),
                                    host)));
    }

    /// Whether nothing is left to change.
    private boolean isMade(Request request, Snapshot now) {
        if (request.ready(feed.latest().view()) instanceof Progress.UnderWay(var obstacle))
            throw refusal(obstacle);
        Optional<String> objection = request.objection(now.document());
        boolean isHopeless = request.progress(feed.latest().view()) instanceof Progress.Blocked;
        if (isHopeless) check(objection);
        return objection.isPresent();
    }

    /// @param reason as a sentence
    static Refusal refusal(String reason) {
        return Refusal.of(409, "Not possible", reason);
    }

    /// @param refusal the reason as a sentence, if there is one
    static void check(Optional<String> refusal) {
        if (refusal.isPresent()) throw refusal(refusal.get());
    }

    private static Refusal interruption(List<Outage> outages) {
        String sentences =
                outages.stream()
                        .map(outage ->
                                "%s would be interrupted: %s."
                                        .formatted(outage.resource(), outage.because()))
                        .collect(Collectors.joining(" "));
        return Refusal.wouldInterrupt(sentences);
    }
}
