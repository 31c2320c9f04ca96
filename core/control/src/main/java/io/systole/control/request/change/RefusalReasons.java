package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.control.assessment.why.Answers;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.view.OperatorReasonText;
import io.systole.control.cluster.workflow.Restart;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.explain.WhyNot;
import io.systole.simulator.remedy.AdvisedAnswer;
import io.systole.simulator.remedy.Advisor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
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
        var whys = Advisor.of(plan.forecast()).why(resource);
        var answers = Answers.why(whys, List.of(), OperatorReasonText.of(plan.before()));
        return RequestRefusal.of("The cluster would not stop %s.".formatted(resource))
                .map(it -> new RequestRefusal.Both(it, new RequestRefusal.Explained(answers)));
    }

    /// For a relocation, returns why the resource would not start on this host after its stop, or would not stay there.
    static Optional<RequestRefusal> whyNotStartedOn(
            ChangePlan plan, String resource, NodeName host) {
        return reasonsAgainst(plan, it -> !Restart.isStopping(it, resource), resource, host)
                .<RequestRefusal>map(it ->
                        new RequestRefusal.Explained(
                                Answers.whyNot(
                                        Optional.of(it), OperatorReasonText.of(plan.before()))))
                .or(() -> whyNotStaying(plan, resource, host));
    }

    /// Returns why a moved resource would leave its new host as soon as the move's temporary location rule is removed.
    static Optional<RequestRefusal> whyNotStaying(ChangePlan plan, String resource, NodeName host) {
        return reasonsAgainst(
                        plan,
                        it ->
                                !MigrationRule.isUnderWay(it, resource)
                                        && !Restart.isStopping(it, resource),
                        resource,
                        host)
                .map(answer ->
                        "It would move back immediately: "
                                + String.join(
                                        "; ",
                                        OperatorReasonText.of(plan.before())
                                                .sentences(answer.answer().obstacles()))
                                + "."
                                + answer.fix()
                                        .map(fix -> "\nTo keep it there: " + fix.brief())
                                        .orElse(""))
                .flatMap(RequestRefusal::of);
    }

    /// Returns the reasons if the resource would not run on the host, by the first plan of the forecast whose CIB passes the test.
    private static Optional<AdvisedAnswer<WhyNot>> reasonsAgainst(
            ChangePlan plan, Predicate<Element> when, String resource, NodeName host) {
        Schedule then =
                plan.forecast()
                        .plans()
                        .filter(it -> when.test(it.input().cib().root()))
                        .findFirst()
                        .orElseGet(plan.forecast()::last);
        return Advisor.of(plan.before().forecast(then))
                .whyNot(NameLookup.parts(plan.changed(), resource).getFirst(), host)
                .filter(answer -> !answer.answer().verdict().isThere());
    }
}
