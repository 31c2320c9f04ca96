package io.systole.control.execution;

import io.systole.control.ClusterReply;
import io.systole.control.edit.CibValues;
import io.systole.control.execution.RequestSubmission.Rejection.Kind;
import io.systole.control.request.ChangePlan;
import io.systole.control.request.Request;
import io.systole.control.request.ShutDownCluster;
import io.systole.control.view.Snapshot;
import io.systole.control.view.UnfinishedMigrations.Danger;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Submits an operator's request: plans it, gets consent for its outages, and changes the CIB. It does not wait for the effects.
public final class RequestSubmission {
    private RequestSubmission() {}

    /// A request with its plan.
    ///
    /// @param refusal why the request can't have its effect
    public record Checked(Request request, ChangePlan plan, Optional<String> refusal) {}

    /// The submitter of a request: the command line, or a call of the API.
    public interface Requester {
        /// Runs the planning, which may take seconds.
        Checked plan(Supplier<Checked> planning) throws InterruptedException;

        /// Throws unless the operator accepts these interruptions and the overridden pins.
        ///
        /// @return whether the operator was asked. The cluster may have changed meanwhile.
        boolean getConsent(ChangePlan plan, List<String> interrupted) throws InterruptedException;

        /// Returns whether the operator overrides the migration prechecks.
        boolean isForced();
    }

    /// The reason why a request has changed nothing.
    public record Rejection(Kind kind, String sentence) {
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
        for (int attempt = 0; attempt < OperatedCluster.ATTEMPTS; attempt++) {
            Snapshot now = cluster.snapshot();
            // Another operator may have made the same request meanwhile.
            if (request.objection(now.document(), requester.isForced()).isPresent())
                return Optional.empty();
            Checked checked =
                    requester.plan(() -> {
                        var plan = ChangePlan.of(now, request, reason, requester.isForced());
                        return new Checked(
                                request, plan, plan.refusal(request, requester.isForced()));
                    });
            if (checked.refusal().isPresent())
                return checked.refusal().map(it -> new Rejection(Kind.HOPELESS, it));
            ChangePlan plan = checked.plan();
            // A change aborts the transition, which may break a running migration. Only an urgent
            // request (`cancel`, `shutdown`) takes that risk. Others wait before they ask for
            // consent, and are
            // then planned again, because the migration may have failed.
            var danger =
                    request.isUrgent() ? Optional.<Danger>empty() : cluster.danger(plan.changed());
            if (danger.isPresent()) {
                if (!cluster.awaitMigrations(plan.changed()))
                    return danger.map(it -> new Rejection(Kind.HOPELESS, it.refusal() + "."));
                // A wait does not count as an attempt.
                attempt--;
                continue;
            }
            // If the operator was asked, time has passed, so plan again.
            if (requester.getConsent(plan, plan.needingConsent(request))) continue;
            Optional<String> unmarked =
                    now.with(plan.changed())
                            .shutdown()
                            .filter(_ -> request instanceof ShutDownCluster)
                            .flatMap(it -> cluster.cluster().markHosts(it.mark()).refusal());
            if (unmarked.isPresent())
                return Optional.of(
                        new Rejection(
                                Kind.REFUSED_BY_CLUSTER,
                                "The cluster refused it: " + unmarked.get()));
            ClusterReply reply =
                    request.isUrgent()
                            ? cluster.changeAtOnce(now.document(), plan.changed())
                            : cluster.change(now.document(), plan.changed());
            if (!(reply instanceof ClusterReply.Refused(var cause))) return Optional.empty();
            // The refusal is final, unless a concurrent change of the configuration has caused it.
            if (CibValues.hasSameConfiguration(now.document(), cluster.document()))
                return Optional.of(
                        new Rejection(Kind.REFUSED_BY_CLUSTER, "The cluster refused it: " + cause));
        }
        return Optional.of(new Rejection(Kind.BUSY, "The configuration keeps changing."));
    }
}
