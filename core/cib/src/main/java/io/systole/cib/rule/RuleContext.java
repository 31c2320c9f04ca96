package io.systole.cib.rule;

import io.systole.model.AgentName;
import io.systole.model.Interval;
import io.systole.model.TaskName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The inputs with which a rule of the CIB is evaluated. A condition on the agent or the operation fails if that input is
/// empty. Without a node, all node attributes are missing.
///
/// @param now          the effective time of the run
/// @param node         attributes of the node
/// @param agent        the agent of the resource
/// @param operation    name and interval of the operation
/// @param parameters   for `value-source="param"`
/// @param meta         for `value-source="meta"`
/// @param submatches   groups of a location constraint's pattern, for `%0` … `%9`
/// @param changes      receives the times at which the result may change
public record RuleContext(
        Instant now,
        Optional<Map<String, String>> node,
        Optional<AgentName> agent,
        Optional<OperationName> operation,
        Map<String, String> parameters,
        Map<String, String> meta,
        List<String> submatches,
        Changes changes) {

    public record OperationName(TaskName name, Interval interval) {}

    /// Receives the times at which a rule's result may change.
    @FunctionalInterface
    public interface Changes {
        void at(Instant instant);

        Changes IGNORED = instant -> {};
    }

    public static RuleContext at(Instant now, Changes changes) {
        return new RuleContext(
                now,
                /* node= */ Optional.empty(),
                /* agent= */ Optional.empty(),
                /* operation= */ Optional.empty(),
                /* parameters= */ Map.of(),
                /* meta= */ Map.of(),
                /* submatches= */ List.of(),
                changes);
    }

    public RuleContext onNode(Map<String, String> nodeAttributes) {
        return new RuleContext(
                now,
                Optional.of(nodeAttributes),
                agent,
                operation,
                parameters,
                meta,
                submatches,
                changes);
    }

    public RuleContext forAgent(Optional<AgentName> ofResource) {
        return new RuleContext(
                now, node, ofResource, operation, parameters, meta, submatches, changes);
    }

    public RuleContext forOperation(TaskName name, Interval interval) {
        return new RuleContext(
                now,
                node,
                agent,
                Optional.of(new OperationName(name, interval)),
                parameters,
                meta,
                submatches,
                changes);
    }

    public RuleContext forLocation(
            Map<String, String> resourceParameters,
            Map<String, String> resourceMeta,
            List<String> groups) {
        return new RuleContext(
                now, node, agent, operation, resourceParameters, resourceMeta, groups, changes);
    }
}
