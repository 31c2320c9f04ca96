package io.systole.control.past.history;

import io.systole.cib.xml.CibReader;
import io.systole.control.cluster.secret.Disclosure;
import io.systole.control.cluster.view.OperatorReasonText;
import io.systole.control.cluster.workflow.TemporaryEntries;
import io.systole.model.Policy;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.result.explain.Why;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// A past decision of the scheduler with the reasons for each movement, as `systole history` shows it. A [PastResourceChange] is what
/// the decision did to one resource, such as a migration, a start or a stop.
///
/// @param number        the version of the first CIB that shows the decision
/// @param at            when a host was notified of that CIB
/// @param policy        the policy that the scheduler used
/// @param configuration what had changed since the decision before, line by line
public record ExplainedDecision(
        String number,
        Instant at,
        Policy policy,
        List<ExplainedChange> movements,
        List<String> configuration) {
    public ExplainedDecision {
        movements = List.copyOf(movements);
        configuration = List.copyOf(configuration);
    }

    /// Finds the reasons by running the scheduler again on the CIB of that time.
    ///
    /// @param choice takes the policy that the CIB named, and returns the one that decided
    public static ExplainedDecision of(
            PastDecision decision,
            Function<Optional<Policy>, Policy> choice,
            Disclosure disclosure) {
        var cib = CibReader.fromTree(decision.before());
        Policy policy = choice.apply(Scheduler.policyOf(cib, decision.at()));
        var explanation = Scheduler.scheduleLive(cib, decision.at(), policy).explanation();
        var movements = new ArrayList<ExplainedChange>();
        for (var it : decision.movements())
            movements.add(
                    new ExplainedChange(it, because(decision, it, explanation.why(it.resource()))));
        return new ExplainedDecision(
                decision.number(),
                decision.at(),
                policy,
                List.copyOf(movements),
                TemporaryEntries.otherChanges(decision.previous(), decision.before(), disclosure));
    }

    /// Returns the reasons for a movement: the operator's, then what had changed in the cluster, then the scheduler's. A
    /// recovery after the loss of a host names only that loss.
    ///
    /// @param reasons one for each instance of the resource. Of several, the one for the movement's host is used
    private static List<String> because(
            PastDecision decision, PastResourceChange movement, List<Why> reasons) {
        Stream<String> operatorReason =
                decision.reason(movement).map("it was requested: "::concat).stream();
        Stream<String> schedulerCauses =
                reasons.stream()
                        .filter(why ->
                                reasons.size() == 1
                                        || movement.from()
                                                .or(movement::to)
                                                .filter(why::concerns)
                                                .isPresent())
                        .limit(1)
                        // If the journal has missed changes, the last known CIB may lead to no move
                        // at all.
                        .filter(why -> why.outcome().change().isPresent())
                        .flatMap(why ->
                                OperatorReasonText.of(decision.before()).mainCauses(why).stream());
        Stream<String> occasion = decision.occasion(movement).stream();
        if (movement.isAfterLoss()) return occasion.toList();
        var all =
                Stream.of(operatorReason, occasion, schedulerCauses)
                        .flatMap(it -> it)
                        .distinct()
                        .toList();
        return all.isEmpty() ? List.of("the cause is not recorded here") : all;
    }

    /// @param because sentences, each the reason of the one before
    public record ExplainedChange(PastResourceChange movement, List<String> because) {
        public ExplainedChange {
            because = List.copyOf(because);
        }
    }
}
