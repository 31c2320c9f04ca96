package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.cib.status.OperationHistories;
import io.systole.control.assessment.why.Answers;
import io.systole.control.assessment.why.PlacementExplainer;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.OperatorReasonText;
import io.systole.control.request.change.RequestRefusal.Explained;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.placement.observe.PrimitiveState.FailedMigration;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Reason;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import io.systole.simulator.remedy.AdvisedAnswer;
import io.systole.simulator.remedy.Advisor;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The request of `systole migrate`, which migrates a resource once. It adds a temporary location rule for the target
/// ([MigrationRule]), which is removed after the move, so that no constraint remains.
public record MigrateResource(String resource, NodeName target) implements ResourceRequest {
    @Override
    public Element in(Element document, Instant now) {
        return MigrationRule.begin(
                ResourceSettings.withoutReason(document, resource), resource, target, now);
    }

    @Override
    public Optional<String> objection(Element document) {
        // `isThere` means active on the host. During a migration that is true of both ends.
        return MigrationRule.isThere(document, resource, target) && !isLeaving(document)
                ? Optional.of(
                        resource
                                + (hasPendingMigration(document) ? " is migrating to " : " is on ")
                                + target
                                + " already.")
                : Optional.empty();
    }

    private boolean hasPendingMigration(Element document) {
        List<String> parts = NameLookup.parts(document, resource);
        return OperationHistories.of(document).migrations().stream()
                .anyMatch(it -> it.isPending() && parts.contains(it.resource()));
    }

    /// Returns why the migration can't be live, and suggests a relocation if that would work.
    private String whyNotLive(ChangePlan plan, Outage outage) {
        String cause =
                plan.schedule().explanation().why(outage.resource()).stream()
                        .flatMap(it -> Cause.reasons(it.causes()).stream())
                        .filter(it ->
                                it instanceof Reason.NotLive own
                                        && own.resource().equals(outage.resource()))
                        .map(Reason::sentence)
                        .findFirst()
                        .orElse("%s can't migrate live: %s".formatted(resource, outage.because()));
        var relocation = new RelocateResource(resource, target);
        ChangePlan relocationPlan = ChangePlan.of(plan.before(), relocation);
        if (relocationPlan.refusal(relocation, /* isForced= */ false).isPresent())
            return cause + ".";
        return "%s.\nTo move it with an outage of %s: %s"
                .formatted(
                        cause,
                        NameList.and(
                                relocationPlan.outages().stream().map(Outage::resource).toList()),
                        relocation.command());
    }

    /// Whether an earlier request is moving the resource away from `target`. Until that migration has been cleaned up, the
    /// resource still counts as active on `target`.
    private boolean isLeaving(Element document) {
        return MigrationRule.isThere(document, resource, target)
                && MigrationRule.target(document, resource)
                        .filter(it -> !it.equals(target))
                        .isPresent();
    }

    @Override
    public Progress ready(ClusterView view) {
        return isLeaving(view.document())
                ? new Progress.UnderWay(
                        "%s is leaving %s. It can migrate back when it has arrived."
                                .formatted(resource, target))
                : ResourceRequest.super.ready(view);
    }

    @Override
    public List<MigrationProblem> defects(ChangePlan plan) {
        return plan.defectsOfMove(resource, target);
    }

    /// Refuses the request unless the resource would migrate live to the target, and stay there afterwards.
    @Override
    public Optional<RequestRefusal> refusal(ChangePlan plan) {
        if (!defects(plan).isEmpty())
            return RequestRefusal.of(RefusalReasons.ofDefects(defects(plan)));
        List<String> parts = NameLookup.parts(plan.before().document(), resource);
        var impact = plan.impact();
        for (Outage outage : impact.outages())
            if (parts.contains(outage.resource()))
                return RequestRefusal.of(whyNotLive(plan, outage));
        boolean arrivesLive =
                impact.live().stream()
                        .anyMatch(live ->
                                parts.contains(live.resource()) && live.to().equals(target));
        if (arrivesLive) return RefusalReasons.whyNotStaying(plan, resource, target);
        // The resource does not move. A pinned resource gets no rule, so the request is not even
        // under way in the changed CIB. The present cluster then explains why.
        if (!MigrationRule.isUnderWay(plan.changed(), resource))
            return Optional.of(
                    new Explained(PlacementExplainer.whyNot(plan.before(), resource, target)));
        // The causes come from the plan with the request. The fix is searched in the present
        // cluster, without the request.
        var fix = Advisor.of(plan.due()).fixFor(resource, target);
        var whyNot =
                plan.schedule()
                        .explanation()
                        .whyNot(parts.getFirst(), target)
                        .map(it -> new AdvisedAnswer<>(it, fix));
        return Optional.of(
                new Explained(Answers.whyNot(whyNot, OperatorReasonText.of(plan.before()))));
    }

    /// Returns the progress. The request is under way for as long as its rule exists or the resource is not settled; after
    /// that, the place of the resource shows whether it has succeeded.
    @Override
    public Progress progress(ClusterView view) {
        Optional<Progress> inDoubt = Progress.ofDoubt(view, resource);
        if (inDoubt.isPresent()) return inDoubt.get();
        if (MigrationRule.isUnderWay(view.document(), resource)
                || !view.isSettled(resource)
                || view.parts(resource).stream().anyMatch(it -> it.migration().isInDoubt()))
            return new Progress.UnderWay("");
        if (MigrationRule.isThere(view.document(), resource, target))
            return new Progress.Done("%s runs on %s.".formatted(resource, target));
        var failures =
                view.parts(resource).stream()
                        .flatMap(it -> it.failedMigrations().stream())
                        .filter(it -> it.to().equals(target))
                        .toList();
        if (!failures.isEmpty())
            return new Progress.Blocked(
                    "%s %s: %s. The request is withdrawn; it can be repeated from %s on."
                            .formatted(
                                    resource,
                                    failures.getFirst().wasRestarted()
                                            ? "was restarted, because post-copy may have left it paused"
                                            : "stays where it is",
                                    FailedMigration.describe(failures),
                                    failures.getFirst().nextTry()));
        return new Progress.Blocked(
                "%s has not moved to %s. `systole why-not %s %s` shows the reason."
                        .formatted(resource, target, resource, target));
    }

    @Override
    public String command() {
        return "systole migrate %s %s".formatted(resource, target);
    }

    @Override
    public String continuationMessage() {
        return "The migration continues. `systole status` shows the progress.";
    }
}
