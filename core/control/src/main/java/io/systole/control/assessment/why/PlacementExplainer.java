package io.systole.control.assessment.why;

import io.systole.control.cluster.view.OperatorReasonText;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.explain.Why;
import io.systole.simulator.remedy.AdvisedAnswer;
import io.systole.simulator.remedy.Advisor;
import io.systole.simulator.remedy.Goal;

/// Answers `systole why` and `systole why-not` for a resource of a live cluster, by running the scheduler.
public final class PlacementExplainer {
    private PlacementExplainer() {}

    /// Explains why a resource is on its host, how the hosts compare, and what would change the decision.
    public static Answers why(Snapshot cluster, String resource) {
        Schedule plan = plan(cluster);
        var advisor = Advisor.of(cluster.forecast(plan));
        var words = OperatorReasonText.of(cluster);
        var whys =
                advisor.why(resource).stream()
                        .map(it -> withFittingFix(it, advisor, words))
                        .toList();
        return Answers.why(whys, plan.explanation().choices(resource), words);
    }

    public static Answers whyNot(Snapshot cluster, String resource, NodeName host) {
        return Answers.whyNot(
                cluster.afterMigrations().advisor().whyNot(resource, host),
                OperatorReasonText.of(cluster));
    }

    /// Returns the plan to explain. In the middle of a migration Pacemaker's rules may give a restart that the running transition
    /// does not have; then the plan after the migration is explained.
    private static Schedule plan(Snapshot cluster) {
        Schedule now = cluster.schedule();
        if (now.impact().outages().isEmpty()) return now;
        Snapshot arrived = cluster.afterMigrations();
        return arrived == cluster ? now : arrived.schedule();
    }

    /// The scheduler expects each fencing to succeed, and so sees nothing to fix. If the resource waits for one that has failed, the
    /// fix must let it run without that fencing.
    private static AdvisedAnswer<Why> withFittingFix(
            AdvisedAnswer<Why> advised, Advisor advisor, OperatorReasonText words) {
        Why why = advised.answer();
        if (words.failedFencing(why).isEmpty()) return advised;
        return new AdvisedAnswer<>(why, advisor.fix(new Goal.RunsUnfenced(why.outcome().name())));
    }
}
