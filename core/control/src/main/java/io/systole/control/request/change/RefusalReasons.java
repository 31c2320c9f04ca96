package io.systole.control.request.change;

import io.systole.control.assessment.why.Answers;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.view.OperatorReasonText;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.scheduler.result.explain.WhyNot;
import io.systole.simulator.remedy.AdvisedAnswer;
import io.systole.simulator.remedy.Advisor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The reasons for refusing a request that several kinds of [Request] share.
final class RefusalReasons {
    private RefusalReasons() {}

    /// Returns the refusal for problems that the prechecks have found.
    static String ofDefects(List<MigrationProblem> defects) {
        var byAdvice =
                defects.stream()
                        .collect(
                                Collectors.groupingBy(
                                        MigrationProblem::advice,
                                        LinkedHashMap::new,
                                        Collectors.mapping(
                                                MigrationProblem::sentence,
                                                Collectors.joining("\n"))));
        return byAdvice.entrySet().stream()
                        .map(it -> it.getValue() + " " + it.getKey() + "\n")
                        .collect(Collectors.joining())
                + "To migrate anyway, add --force.";
    }

    /// Returns why a resource that is to be stopped would keep running.
    static Optional<RequestRefusal> whyNotStopped(ChangePlan plan, String resource) {
        List<String> parts = NameLookup.parts(plan.before().document(), resource);
        boolean isStopped =
                plan.impact().outages().stream()
                        .anyMatch(outage -> parts.contains(InstanceName.base(outage.resource())));
        if (isStopped || ActiveOnHost.hosts(plan.before().document(), resource).isEmpty())
            return Optional.empty();
        var whys = Advisor.of(plan.schedule()).why(resource);
        var answers = Answers.why(whys, List.of(), OperatorReasonText.of(plan.before()));
        return RequestRefusal.of("The cluster would not stop %s.".formatted(resource))
                .map(it -> new RequestRefusal.Both(it, new RequestRefusal.Explained(answers)));
    }

    /// For a relocation, returns why the resource would not start on this host after its stop, or would not stay there.
    static Optional<RequestRefusal> whyNotStartedOn(
            ChangePlan plan, String resource, NodeName host) {
        Snapshot afterStop = RequestedStop.down(plan.after(), resource);
        return whyNotThere(afterStop, resource, host)
                .or(() -> whyNotStaying(afterStop.afterTransition(), resource, host));
    }

    /// Returns why a moved resource would leave its new host as soon as the move's temporary location rule is removed.
    static Optional<RequestRefusal> whyNotStaying(
            Snapshot arrived, String resource, NodeName host) {
        return reasonsAgainst(
                        arrived.with(MigrationRule.end(arrived.document(), resource)),
                        resource,
                        host)
                .map(answer ->
                        "It would move back immediately: "
                                + String.join(
                                        "; ",
                                        OperatorReasonText.of(arrived)
                                                .sentences(answer.answer().obstacles()))
                                + "."
                                + answer.fix()
                                        .map(fix -> "\nTo keep it there: " + fix.brief())
                                        .orElse(""))
                .flatMap(RequestRefusal::of);
    }

    private static Optional<RequestRefusal> whyNotThere(
            Snapshot cluster, String resource, NodeName host) {
        return reasonsAgainst(cluster, resource, host)
                .map(it -> Answers.whyNot(Optional.of(it), OperatorReasonText.of(cluster)))
                .map(RequestRefusal.Explained::new);
    }

    /// Returns the reasons if the resource would not run on the host.
    private static Optional<AdvisedAnswer<WhyNot>> reasonsAgainst(
            Snapshot cluster, String resource, NodeName host) {
        return Advisor.of(cluster.schedule())
                .whyNot(NameLookup.parts(cluster.document(), resource).getFirst(), host)
                .filter(answer -> !answer.answer().verdict().isThere());
    }
}
