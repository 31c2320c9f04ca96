package io.systole.cib.rule;

import java.util.List;
import java.util.Map;

/// A rule of the CIB, or one of the expressions in it. Attributes are kept as written. A condition that can't be understood
/// fails when it is evaluated.
public sealed interface Condition {
    String id();

    /// Conditions joined by `boolean-op`. `attributes` also has `score`, `score-attribute` and `role`, which
    /// matter only for the outermost rule of a location constraint.
    record Rule(String id, Map<String, String> attributes, List<Condition> conditions)
            implements Condition {}

    /// Compares a node attribute.
    record NodeAttribute(String id, Map<String, String> attributes) implements Condition {}

    /// Compares the time. `duration` and `dateSpec` are the attributes of these children, empty if there are
    /// none.
    record Date(
            String id,
            Map<String, String> attributes,
            Map<String, String> duration,
            Map<String, String> dateSpec)
            implements Condition {}

    /// Tests the class, provider and type of a resource.
    record Agent(String id, Map<String, String> attributes) implements Condition {}

    /// Tests the name and interval of an operation.
    record OperationIs(String id, Map<String, String> attributes) implements Condition {}

    /// An unknown element, which never passes.
    record Unknown(String id, String elementName) implements Condition {}
}
