package io.systole.scheduler.migrationhistory;

import io.systole.model.NodeName;
import java.util.Optional;

/// A VM that is left alone because it is unclear where or whether it runs, and that may need an operator. Its operation
/// history is the only evidence.
///
/// @param node      where it probably runs
/// @param source    the host that it has left, if that has a part of the evidence
/// @param fact      a clause that begins with "it" or "its"
/// @param cause     the agent's message, without secrets
/// @param remedy    the next step, in lower case and without a full stop
/// @param firstStep what must be done before a clean-up, in the same form
/// @param endsByItself whether waiting is enough
public record Doubt(
        String resource,
        NodeName node,
        Optional<NodeName> source,
        String fact,
        Optional<String> cause,
        String remedy,
        String firstStep,
        boolean endsByItself) {
    /// Whether it keeps the host from being drained.
    public boolean concerns(NodeName host) {
        return node.equals(host) || source.equals(Optional.of(host));
    }

    /// The fact with its cause.
    public String because() {
        return fact + cause.map(" (%s)"::formatted).orElse("");
    }

    /// The remedy as a sentence.
    public String advice() {
        return Character.toUpperCase(remedy.charAt(0)) + remedy.substring(1) + ".";
    }

    /// The resource, the fact and the next step, as sentences.
    public String tell() {
        return "%s is in doubt: %s. %s".formatted(resource, because(), advice());
    }

    /// Why a clean-up needs consent, as sentences.
    public String cleanUpRisk() {
        return "%1$s is in doubt: %2$s. A clean-up erases the only evidence, and can start %1$s twice. First %3$s."
                .formatted(resource, because(), firstStep);
    }
}
