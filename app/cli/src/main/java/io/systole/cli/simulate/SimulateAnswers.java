package io.systole.cli.simulate;

import io.systole.cib.status.FailedCheck;
import io.systole.control.assessment.why.Answers;
import io.systole.control.cluster.view.OperatorReasonText;
import io.systole.model.NodeName;
import io.systole.scheduler.placement.observe.UnconfirmedFailureState;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.explain.WhyNot;
import io.systole.simulator.forecast.Forecast;
import io.systole.simulator.remedy.AdvisedAnswer;
import io.systole.simulator.remedy.AdvisedImpact;
import io.systole.simulator.remedy.Advisor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Computes the explanations that `systole simulate` prints. With `--why` or `--why-not`, it answers those queries. Otherwise it
/// explains interruptions, unconfirmed failures and failed service checks.
record SimulateAnswers(SimulateOptions options) {
    /// @param hasImpact whether the policy promises anything about outages. Only JSON and YAML have the impact among the answers
    Answers answer(Forecast forecast, boolean hasImpact) {
        Explanation explanation = forecast.first().explanation();
        boolean isJsonOrYaml = options.isData();
        // An advisor has a limited budget of simulations, so each query below gets its own. The
        // unrequested explanations of interruptions share this one.
        var advisor = Advisor.of(forecast);
        var whyNots = whyNots(forecast);
        var whys =
                resourcesToExplain(explanation)
                        .flatMap(resource -> Advisor.of(forecast).why(resource).stream())
                        .distinct()
                        .toList();
        // How nodes were chosen is shown for all resources if JSON or YAML is printed with scores,
        // and otherwise only for the resources of --why.
        var choices =
                isJsonOrYaml && options.output.scores.isGiven()
                        ? explanation.choices()
                        : options.why.given().stream()
                                .flatMap(resource -> explanation.choices(resource).stream())
                                .distinct()
                                .toList();
        // Unrequested explanations are left out of the text of crm_simulate, which must stay exact.
        boolean explainsInterruptions =
                !options.hasWhyOption() && (!options.isCrmSimulateFormat() || isJsonOrYaml);
        // The text begins with the impact, which already gives the reason for each interruption.
        boolean isImpactPrinted = hasImpact && !isJsonOrYaml;
        return new Answers(
                explainsInterruptions && !isImpactPrinted
                        ? Stream.concat(
                                        whys.stream(),
                                        explanation.interruptions().stream().map(advisor::advised))
                                .distinct()
                                .toList()
                        : whys,
                whyNots,
                choices,
                hasImpact && isJsonOrYaml
                        ? Optional.of(AdvisedImpact.of(forecast.impact(), Advisor.of(forecast)))
                        : Optional.empty(),
                OperatorReasonText.NONE);
    }

    /// Answers each `--why-not RESOURCE=NODE` and, except in the format of `crm_simulate`, explains the failed moves.
    private List<AdvisedAnswer<WhyNot>> whyNots(Forecast forecast) {
        var whyNots = new ArrayList<AdvisedAnswer<WhyNot>>();
        for (String text : options.whyNot.given()) {
            String resource = text.substring(0, text.indexOf('='));
            var node = new NodeName(text.substring(text.indexOf('=') + 1));
            Advisor.of(forecast).whyNot(resource, node).ifPresent(whyNots::add);
        }
        if (!options.isCrmSimulateFormat()) whyNots.addAll(failedMoves(forecast));
        return whyNots;
    }

    /// Returns the resources of `--why`. Without a query, and except in the format of `crm_simulate`, returns those with an
    /// unconfirmed failure or a failed service check.
    private Stream<String> resourcesToExplain(Explanation explanation) {
        if (options.hasWhyOption() || options.isCrmSimulateFormat())
            return options.why.given().stream();
        return Stream.concat(
                explanation.observation().unconfirmedFailures().stream()
                        .filter(UnconfirmedFailureState.Open.class::isInstance)
                        .map(UnconfirmedFailureState::resource),
                explanation.observation().failedChecks().stream().map(FailedCheck::resource));
    }

    /// Explains each `--move` whose resource does not reach its target.
    private List<AdvisedAnswer<WhyNot>> failedMoves(Forecast forecast) {
        return options.modifications.move.given().stream()
                .filter(move -> !options.whyNot.given().contains(move))
                .map(move -> move.split("=", 2))
                .flatMap(move ->
                        Advisor.of(forecast).whyNot(move[0], new NodeName(move[1])).stream())
                .filter(answer -> !answer.answer().verdict().isThere())
                .toList();
    }
}
