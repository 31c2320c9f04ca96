package io.systole.cib.config;

import io.systole.cib.rule.Condition;
import io.systole.cib.rule.RuleContext;
import io.systole.cib.rule.RuleEvaluator;
import io.systole.cib.rule.RuleText;
import io.systole.cib.rule.RuleTimes;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// A rule that depends on the clock, as it stands at one moment.
///
/// @param id    that of its constraint, or of its block of attributes
/// @param text  its conditions
/// @param until when `applies` changes
public record ClockRule(String id, String text, boolean applies, Optional<Instant> until) {
    public static ClockRule of(
            String id, Condition.Rule rule, Instant now, Map<String, String> attributes) {
        return new ClockRule(
                id,
                RuleText.of(rule),
                RuleEvaluator.passes(rule, RuleContext.at(now, _ -> {}).onNode(attributes)),
                RuleTimes.nextChange(rule, now, attributes));
    }

    /// Returns the rules of the blocks that have a pair at certain times, those that apply now first.
    public static List<ClockRule> setting(
            Predicate<NameValue> pair,
            List<NameValueBlock> blocks,
            Instant now,
            Map<String, String> attributes) {
        return blocks.stream()
                .filter(block -> block.pairs().stream().anyMatch(pair))
                .flatMap(block ->
                        block
                                .rule()
                                .filter(RuleTimes::isAboutTime)
                                .map(it -> of(block.id(), it, now, attributes))
                                .stream())
                .sorted(Comparator.comparing(it -> !it.applies()))
                .toList();
    }

    /// Returns a phrase such as `the rule of 'evening' (hours=19-23) until 2027-01-12T00:00:00Z`.
    public String describe() {
        return "the rule of '%s' (%s)".formatted(id, text)
                + until.map(it -> " until " + it).orElse("");
    }
}
