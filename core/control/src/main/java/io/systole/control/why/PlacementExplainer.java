package io.systole.control.why;

import io.systole.control.text.Answers;
import io.systole.control.view.OperatorReasonText;
import io.systole.control.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.simulator.remedy.AdvisedAnswer;
import io.systole.simulator.remedy.Advisor;
import io.systole.simulator.remedy.Goal;
import java.util.List;
import java.util.Optional;

/// Answers `systole why` and `systole why-not` for a resource of a live cluster, by running the scheduler.
public final class PlacementExplainer {
    private PlacementExplainer() {}

    /// Explains why a resource is on its host, how the hosts compare, and what would change the decision.
    public static Answers why(Snapshot cluster, String resource) {
        Schedule plan = cluster.schedule();
        var advisor = Advisor.of(plan);
        var words = OperatorReasonText.of(cluster);
        var whys =
                advisor.why(resource).stream()
                        .map(it ->
                                words.failedFencing(it.answer()).isEmpty()
                                        ? it
                                        : new AdvisedAnswer<>(
                                                it.answer(),
                                                advisor.fix(
                                                        new Goal.RunsUnfenced(
                                                                it.answer().outcome().name()))))
                        .toList();
        return new Answers(
                whys, List.of(), plan.explanation().choices(resource), Optional.empty(), words);
    }

    public static Answers whyNot(Snapshot cluster, String resource, NodeName host) {
        return Answers.whyNot(
                Advisor.of(cluster.schedule()).whyNot(resource, host),
                OperatorReasonText.of(cluster));
    }
}
