package io.systole.http.api;

import io.systole.control.Cluster;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.Progress;
import io.systole.control.request.change.Request;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.request.execution.RequestSubmission;
import io.systole.control.request.execution.RequestSubmission.Checked;
import io.systole.control.request.plan.RunPlan;
import io.systole.control.text.preview.RefusalText;
import io.systole.http.feed.ClusterFeed;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import java.lang.System.Logger.Level;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Submits the operator requests that arrive over the API, as the command line does, but does not wait for their completion.
final class RequestSubmitter {
    private static final System.Logger LOG = System.getLogger(RequestSubmitter.class.getName());

    /// The header that limits the consent to the resources that it lists, usually the outages that a preview has shown.
    private static final String ACCEPTED_OUTAGES = "Systole-Accepted-Outages";

    /// Keeps a runaway script from keeping the cluster busy.
    private static final int CHANGES_A_MINUTE = 300;

    private final Function<User, OperatedCluster> operated;
    private final ClusterFeed feed;
    private final QueryExecutor executor;
    private final RateLimit limit = new RateLimit(CHANGES_A_MINUTE);

    RequestSubmitter(
            Function<User, OperatedCluster> operated, ClusterFeed feed, QueryExecutor executor) {
        this.operated = operated;
        this.feed = feed;
        this.executor = executor;
    }

    /// Whether the caller accepts planned interruptions.
    ///
    /// @param only the resources to which that is limited
    record Outages(boolean areAccepted, Optional<List<String>> only) {
        static final Outages ACCEPTED = accepted(true);
        static final Outages REFUSED = accepted(false);

        static Outages accepted(boolean areAccepted) {
            return new Outages(areAccepted, /* only= */ Optional.empty());
        }

        static Outages of(List<String> resources) {
            return new Outages(/* areAccepted= */ true, Optional.of(resources));
        }

        boolean accepts(String resource) {
            return areAccepted
                    && only.map(it ->
                                    it.contains(resource)
                                            || it.contains(InstanceName.base(resource)))
                            .orElse(true);
        }
    }

    /// An API caller can't be prompted, so the HTTP request itself says whether outages are accepted.
    private record Caller(QueryExecutor executor, Outages outages, boolean isForced)
            implements RequestSubmission.Requester {
        @Override
        public Checked plan(Supplier<Checked> planning) throws InterruptedException {
            return executor.forChange(planning);
        }

        /// Throws a [Refusal] if the plan interrupts a resource or overrides a pin without the caller's consent. A caller
        /// that accepts outages also accepts overridden pins. The result is always false: nobody was prompted.
        @Override
        public boolean getConsent(ChangePlan plan, List<String> toInterrupt, List<String> dangers) {
            if (!outages.areAccepted() && !dangers.isEmpty())
                throw Refusal.needsConsent(
                        "It would add a danger", "New danger: " + String.join("; ", dangers) + ".");
            List<String> withoutConsent =
                    toInterrupt.stream().filter(it -> !outages.accepts(it)).toList();
            if (outages.areAccepted() && withoutConsent.isEmpty()) return false;
            // Name the outages without consent. If there are none, the caller has accepted no harm
            // at all, so an overridden pin is refused, too.
            Stream<String> harm =
                    withoutConsent.isEmpty()
                            ? plan.overriddenPins().stream().map(ChangePlan.OverriddenPin::describe)
                            : plan.outages().stream()
                                    .filter(it -> withoutConsent.contains(it.resource()))
                                    .map(RequestSubmitter::sentence);
            String sentences = harm.collect(Collectors.joining(" "));
            if (sentences.isEmpty()) return false;
            throw Refusal.wouldInterrupt(sentences);
        }
    }

    /// Logs the user, the command and the reason. The CIB can't always store them.
    static void log(ApiRequest call, String command) {
        // Line breaks in a reason could forge log entries.
        String reason =
                call.reason().map(it -> " (" + it.replaceAll("\\p{Cntrl}", " ") + ")").orElse("");
        LOG.log(Level.INFO, "{0}: {1}{2}", call.user().name(), command, reason);
    }

    void submit(ApiRequest call, Request request, Outages outages) throws InterruptedException {
        submit(call, request, outages, call.reason());
    }

    void submit(ApiRequest call, Request request, Outages outages, Optional<String> reason)
            throws InterruptedException {
        User user = call.user();
        if (isAlreadyApplied(request, feed.present(), call.isSet(Route.FORCE))) return;
        limit.check(user.name(), user.name() + " has made too many changes.");
        var caller =
                new Caller(
                        executor,
                        call.header(ACCEPTED_OUTAGES)
                                .filter(_ -> outages.areAccepted())
                                .map(it -> Outages.of(names(it)))
                                .orElse(outages),
                        call.isSet(Route.FORCE));
        RequestSubmission.submit(operated.apply(user), request, reason, caller)
                .ifPresent(RequestSubmitter::refuse);
        limit.count(user.name());
        log(call, request.command());
    }

    /// Decodes the resource names in the header [#ACCEPTED_OUTAGES].
    private static List<String> names(String header) {
        try {
            return List.of(URLDecoder.decode(header, StandardCharsets.UTF_8).split(", *"));
        } catch (IllegalArgumentException malformed) {
            throw Refusal.malformed(ACCEPTED_OUTAGES + " must be percent-encoded.");
        }
    }

    private static void refuse(RequestSubmission.Rejection rejection) {
        throw switch (rejection.kind()) {
            case HOPELESS, REFUSED_BY_CLUSTER -> refusal(RefusalText.of(rejection.reason()));
            case BUSY ->
                    Refusal.of(503, "Busy", RefusalText.of(rejection.reason()), "Try again later.");
        };
    }

    /// Throws a [Refusal] if a change, which aborts the running transition, would now break a migration.
    void checkMigrations(ApiRequest call) {
        OperatedCluster cluster = operated.apply(call.user());
        check(cluster.danger(cluster.document()).map(it -> it.refusal() + "."));
    }

    void markHosts(ApiRequest call, String mark) {
        check(operated.apply(call.user()).cluster().markHosts(mark));
    }

    void dismissFailedChecks(ApiRequest call, String resource) {
        check(operated.apply(call.user()).dismissFailedChecks(resource));
    }

    /// Plans a maintenance run with fresh prechecks, and throws a [Refusal] if it would get stuck at one of its hosts.
    RunPlan checkRun(ApiRequest call, List<NodeName> hosts) throws InterruptedException {
        Cluster cluster = operated.apply(call.user()).cluster();
        cluster.repeatPrechecks();
        Snapshot now = feed.present().with(cluster.reports());
        RunPlan plan = executor.forChange(() -> RunPlan.of(now, hosts, call.isSet(Route.FORCE)));
        check(executor.forChange(plan::obstacle).map(RefusalText::of));
        return plan;
    }

    /// Plans the remaining hosts of the present maintenance run.
    RunPlan planRest(Snapshot now) throws InterruptedException {
        return executor.work(() -> RunPlan.ofRest(now));
    }

    /// Whether the CIB already has the requested change. Throws a [Refusal] if the cluster is not ready, or if the change exists
    /// but is blocked.
    private boolean isAlreadyApplied(Request request, Snapshot now, boolean isForced) {
        if (request.ready(feed.latest().view()) instanceof Progress.UnderWay(var obstacle))
            throw refusal(obstacle);
        // A request has an objection if there is nothing to change, as for a drained host.
        Optional<String> objection = RefusalText.objection(request, now, isForced);
        boolean isBlocked = request.progress(feed.latest().view()) instanceof Progress.Blocked;
        if (isBlocked) check(objection);
        return objection.isPresent();
    }

    /// Returns a refusal with status 409. The reason is a sentence.
    static Refusal refusal(String reason) {
        return Refusal.of(409, "Not possible", reason);
    }

    static void check(ClusterReply reply) {
        check(reply.refusal());
    }

    /// Throws a [Refusal] with status 409 if there is a reason to refuse, given as a sentence.
    static void check(Optional<String> refusal) {
        if (refusal.isPresent()) throw refusal(refusal.get());
    }

    private static String sentence(Outage outage) {
        return "%s would be interrupted: %s.".formatted(outage.resource(), outage.because());
    }
}
