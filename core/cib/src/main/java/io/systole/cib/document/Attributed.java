package io.systole.cib.document;

import io.systole.model.AgentName;
import java.util.Map;
import java.util.Optional;

/// Gives access to the XML attributes of an element, or of a record that keeps all of them, including unknown ones.
public interface Attributed {
    Map<String, String> attributes();

    default Optional<String> attribute(String name) {
        return Optional.ofNullable(attributes().get(name));
    }

    /// @param fallback returned if the attribute is missing
    default String attribute(String name, String fallback) {
        String value = attributes().get(name);
        return value == null ? fallback : value;
    }

    /// Returns the agent that a `primitive` or an `lrm_resource` names.
    static AgentName agentOf(Attributed it) {
        return new AgentName(
                it.attribute("class", ""), it.attribute("provider", ""), it.attribute("type", ""));
    }

    /// Returns false if the attribute is missing or not a truth value.
    default boolean isTrue(String name) {
        return attribute(name).map(io.systole.model.LenientParser::isTrue).orElse(false);
    }
}
