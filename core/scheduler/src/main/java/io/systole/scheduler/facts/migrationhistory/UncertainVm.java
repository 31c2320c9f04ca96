package io.systole.scheduler.facts.migrationhistory;

import io.systole.model.NodeName;
import java.util.Optional;

/// Describes to an operator a VM that is in doubt: the scheduler leaves it alone because it is unclear where or whether it runs.
///
/// @param node      where it probably runs
/// @param source    another host that is involved, such as the source of the VM's migration
/// @param fact      a clause that begins with "it" or "its"
/// @param cause     the agent's message, without secrets
/// @param remedy    the next step, in lower case and without a full stop
/// @param firstStep what must be done before a clean-up, in the same form
/// @param cleanUp   what a clean-up, which deletes the VM's histories, would do
/// @param endsByItself whether waiting is enough
public record UncertainVm(
        String resource,
        NodeName node,
        Optional<NodeName> source,
        String fact,
        Optional<String> cause,
        String remedy,
        String firstStep,
        CleanUp cleanUp,
        boolean endsByItself) {

    public enum CleanUp {
        /// The histories are the only sign that the VM may run, so it could be started a second time.
        ERASES_EVIDENCE,
        /// Only the report of `systoled` would remain.
        LEAVES_REPORT,
        /// The probes would find the VM on two hosts, and restart it.
        RESTARTS,
        HARMLESS
    }

    /// Whether the VM keeps the host from being drained.
    public boolean concerns(NodeName host) {
        return node.equals(host) || source.equals(Optional.of(host));
    }

    /// Returns the fact with its cause.
    public String because() {
        return fact + cause.map(" (%s)"::formatted).orElse("");
    }

    /// Returns the remedy as a sentence.
    public String advice() {
        return Character.toUpperCase(remedy.charAt(0)) + remedy.substring(1) + ".";
    }

    /// Returns the resource, the fact and the next step, as sentences.
    public String describe() {
        return "%s is in doubt: %s. %s".formatted(resource, because(), advice());
    }

    /// Explains why a clean-up needs consent, as sentences.
    public Optional<String> cleanUpRisk() {
        String risk =
                switch (cleanUp) {
                    case ERASES_EVIDENCE ->
                            "A clean-up erases the only evidence, and can start %s twice.";
                    case LEAVES_REPORT ->
                            "After a clean-up only systoled's report keeps %s from starting twice.";
                    case RESTARTS ->
                            "After a clean-up the cluster stops each copy of %s that it finds, if there are several.";
                    case HARMLESS -> "";
                };
        return Optional.of(risk)
                .filter(it -> !it.isEmpty())
                .map(it ->
                        "%s is in doubt: %s. %s First %s."
                                .formatted(resource, because(), it.formatted(resource), firstStep));
    }
}
