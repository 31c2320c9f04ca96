package io.systole.cib.rule;

import io.systole.model.AgentName;
import io.systole.model.Interval;
import io.systole.model.TaskName;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Decides whether a rule of the CIB passes.
///
/// Evaluates the conditions in document order, and stops when the result is certain. Only evaluated conditions
/// report when they may change.
public final class RuleEvaluator {
    private RuleEvaluator() {}

    /// Evaluates a rule. As in Pacemaker, a rule or condition without an id fails, and a rule without conditions passes.
    public static boolean passes(Condition.Rule rule, RuleContext context) {
        if (rule.id().isEmpty()) return false;
        var operator = BooleanOperator.of(rule);
        if (operator.isEmpty()) return false;
        // One true condition decides an "or", and one false condition decides an "and".
        boolean decisive = operator.get() == BooleanOperator.OR;
        for (Condition condition : rule.conditions()) {
            if (holds(condition, context) == decisive) return decisive;
        }
        return !decisive || rule.conditions().isEmpty();
    }

    private static boolean holds(Condition condition, RuleContext context) {
        if (condition.id().isEmpty()) return false;
        return switch (condition) {
            case Condition.Rule rule -> passes(rule, context);
            case Condition.NodeAttribute attribute ->
                    NodeAttributeCondition.holds(attribute, context);
            case Condition.Date date -> DateExpression.holds(date, context);
            case Condition.Agent agent -> isAgent(agent.attributes(), context.agent());
            case Condition.OperationIs operation ->
                    isOperation(operation.attributes(), context.operation());
            case Condition.Unknown _ -> false;
        };
    }

    /// Every part of the agent's name that is given must match exactly.
    private static boolean isAgent(Map<String, String> wanted, Optional<AgentName> actual) {
        return isPart(wanted, "class", actual, AgentName::standard)
                && isPart(wanted, "provider", actual, AgentName::provider)
                && isPart(wanted, "type", actual, AgentName::type);
    }

    private static boolean isPart(
            Map<String, String> wanted,
            String name,
            Optional<AgentName> actual,
            Function<AgentName, String> part) {
        String text = wanted.get(name);
        return text == null || actual.filter(agent -> part.apply(agent).equals(text)).isPresent();
    }

    private static boolean isOperation(
            Map<String, String> wanted, Optional<RuleContext.OperationName> actual) {
        String name = wanted.get("name");
        if (name == null || actual.isEmpty()) return false;
        if (!actual.get().name().equals(TaskName.of(name))) return false;
        String interval = wanted.get("interval");
        return interval == null
                || Interval.parse(interval).filter(actual.get().interval()::equals).isPresent();
    }

    private enum BooleanOperator {
        AND,
        OR;

        static Optional<BooleanOperator> of(Condition.Rule rule) {
            String word = rule.attributes().getOrDefault("boolean-op", "and");
            if (word.equalsIgnoreCase("and")) return Optional.of(AND);
            if (word.equalsIgnoreCase("or")) return Optional.of(OR);
            return Optional.empty();
        }
    }
}
