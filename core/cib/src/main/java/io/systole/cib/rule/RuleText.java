package io.systole.cib.rule;

import static java.util.stream.Collectors.joining;

import java.util.Map;
import java.util.stream.Stream;

/// Formats a rule of the CIB in one line, much as pcs and crmsh write it: `not_defined pingd or pingd lte 0`.
public final class RuleText {
    private RuleText() {}

    public static String of(Condition.Rule rule) {
        return rule.conditions().stream()
                .map(RuleText::part)
                .collect(joining(" " + rule.attributes().getOrDefault("boolean-op", "and") + " "));
    }

    private static String part(Condition condition) {
        return switch (condition) {
            case Condition.Rule rule -> "(" + of(rule) + ")";
            case Condition.NodeAttribute(_, var test) ->
                    test.containsKey("value")
                            ? values(test, "attribute", "operation", "value")
                            : values(test, "operation", "attribute");
            case Condition.Date(_, var test, var duration, var spec) ->
                    "date "
                            + values(test, "operation", "start", "end")
                            + pairs(duration)
                            + pairs(spec);
            case Condition.Agent(_, var test) -> "resource" + pairs(test);
            case Condition.OperationIs(_, var test) -> "op" + pairs(test);
            case Condition.Unknown(_, var name) -> name;
        };
    }

    private static String values(Map<String, String> attributes, String... names) {
        return Stream.of(names)
                .filter(attributes::containsKey)
                .map(attributes::get)
                .collect(joining(" "));
    }

    private static String pairs(Map<String, String> attributes) {
        return attributes.entrySet().stream()
                .filter(pair -> !pair.getKey().equals("id"))
                .map(pair -> " " + pair.getKey() + "=" + pair.getValue())
                .collect(joining());
    }
}
