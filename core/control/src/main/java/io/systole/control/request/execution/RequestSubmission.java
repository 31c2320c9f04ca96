package io.systole.control.request.execution;

import io.systole.control.ClusterReply;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.view.UnfinishedMigrations.Danger;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.Request;
import io.systole.control.request.change.RequestRefusal;
import io.systole.control.request.change.ShutDownCluster;
import io.systole.control.request.execution.RequestSubmission.Rejection.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Submits an operator's request: plans it, gets consent for its outages, and changes the CIB. It does not wait for the effects.
public final class RequestSubmission {
    private final OperatedCluster cluster;
    private final Request request;
    private final Optional<String> reason;
    private final Requester requester;

    /// Present if the plan, and not the cluster, has refused the request.
    private Optional<Rejection> byPlan = Optional.empty();

    private RequestSubmission(
            OperatedCluster cluster,
            Request request,
            Optional<String> reason,
            Requester requester) {
        this.cluster = cluster;
        this.request = request;
        this.reason = reason;
        this.requester = requester;
    }

    /// A request with its plan.
    ///
    /// @param refusal why the request can't have its effect
    public record Checked(Request request, ChangePlan plan, Optional<RequestRefusal> refusal) {}

    /// The submitter of a request: the command line, or a call of the API.
    public interface Requester {
        /// Runs the planning, which may take seconds.
        Checked plan(Supplier<Checked> planning) throws InterruptedException;

        /// Throws unless the operator accepts these interruptions and new dangers, and the overridden pins.
        ///
        /// @return whether the operator was asked. The cluster may have changed meanwhile.
        boolean getConsent(ChangePlan plan, List<String> interrupted, List<String> dangers)
                throws InterruptedException;

        /// Returns whether the operator overrides the migration prechecks.
        boolean isForced();
    }

    /// The reason why a request has changed nothing.
    public record Rejection(Kind kind, RequestRefusal reason) {
        Rejection(Kind kind, String sentence) {
            this(kind, new RequestRefusal.Stated(sentence));
        }

        public enum Kind {
            /// The plan shows that the request would not work, or would do harm.
            HOPELESS,
            /// The cluster has rejected the change of the CIB.
            REFUSED_BY_CLUSTER,
            /// Others have changed the configuration during each attempt.
            BUSY
        }
    }

    /// Plans the request and writes it to the CIB. It is planned again whenever the plan may be out of date: after a wait
    /// for migrations, after a question to the operator, and after a concurrent change of the configuration.
    ///
    /// @return empty if the change was written, or if there was nothing left to change
    public static Optional<Rejection> submit(
            OperatedCluster cluster, Request request, Optional<String> reason, Requester requester)
            throws InterruptedException {
        if (request.needsCurrentReports()) cluster.cluster().repeatPrechecks();
        var submission = new RequestSubmission(cluster, request, reason, requester);
        return switch (cluster.cluster().update(_ -> submission.attempt())) {
            case ClusterReply.Accepted _ -> Optional.empty();
            case ClusterReply.Outdated _ ->
                    Optional.of(new Rejection(Kind.BUSY, "The configuration keeps changing."));
            case ClusterReply.Refused _ when submission.byPlan.isPresent() -> submission.byPlan;
            case ClusterReply.Refused(var cause) ->
                    Optional.of(
                            new Rejection(
                                    Kind.REFUSED_BY_CLUSTER, "The cluster refused it: " + cause));
        };
    }

    private ClusterReply attempt() throws InterruptedException {
        Snapshot now = cluster.snapshot();
        boolean isForced = requester.isForced();
        // Another operator may have made the same request meanwhile.
        if (request.objection(now.document(), isForced).isPresent()) return ClusterReply.accepted();
        Checked checked =
                requester.plan(() -> {
                    var plan = ChangePlan.of(now, request, reason, isForced);
                    return new Checked(request, plan, plan.refusal(request, isForced));
                });
        if (checked.refusal().isPresent()) return hopeless(checked.refusal().get());
        ChangePlan plan = checked.plan();
        // A change aborts the transition, which may break a running migration. Only an urgent
        // request (`cancel`, `shutdown`) takes that risk. Others wait before they ask for consent,
        // and are then planned again, because the migration may have failed.
        var danger = request.isUrgent() ? Optional.<Danger>empty() : cluster.danger(plan.changed());
        if (danger.isPresent())
            return cluster.awaitMigrations(plan.changed())
                    ? attempt()
                    : hopeless(new RequestRefusal.Stated(danger.get().refusal() + "."));
        // If the operator was asked, time has passed, so plan again.
        if (requester.getConsent(
                plan, plan.needingConsent(request), plan.dangersNeedingConsent(request)))
            return new ClusterReply.Outdated();
        ClusterReply marked =
                now.with(plan.changed())
                        .shutdown()
                        .filter(_ -> request instanceof ShutDownCluster)
                        .map(it -> cluster.cluster().markHosts(it.mark()))
                        .orElseGet(ClusterReply::accepted);
        if (!marked.isAccepted()) return marked;
        return request.isUrgent()
                ? cluster.changeAtOnce(now.document(), plan.changed())
                : cluster.change(now.document(), plan.changed());
    }

    private ClusterReply hopeless(RequestRefusal refusal) {
        byPlan = Optional.of(new Rejection(Kind.HOPELESS, refusal));
        return new ClusterReply.Refused("the plan rules it out");
    }
}
