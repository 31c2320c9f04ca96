package io.systole.cib.rule;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Answers how a rule depends on the clock.
public final class RuleTimes {
    private RuleTimes() {}

    public static boolean isAboutTime(Condition condition) {
        return condition instanceof Condition.Date
                || (condition instanceof Condition.Rule rule
                        && rule.conditions().stream().anyMatch(RuleTimes::isAboutTime));
    }

    /// Returns when the rule's result changes next, on a node with these attributes.
    public static Optional<Instant> nextChange(
            Condition.Rule rule, Instant now, Map<String, String> attributes) {
        var changes = new TreeSet<Instant>();
        Predicate<Instant> passesAt =
                time ->
                        RuleEvaluator.passes(
                                rule, RuleContext.at(time, changes::add).onNode(attributes));
        boolean passesNow = passesAt.test(now);
        // Rules about hours and weekdays report no such instants, so each hour of a week is tried.
        if (changes.isEmpty() && isAboutTime(rule))
            for (int hours = 1; hours <= 7 * 24; hours++)
                changes.add(now.truncatedTo(ChronoUnit.HOURS).plus(hours, ChronoUnit.HOURS));
        // The instants are copied, because each further evaluation adds to `changes`.
        return List.copyOf(changes.tailSet(now, false)).stream()
                .filter(it -> passesAt.test(it) != passesNow)
                .findFirst();
    }
}
