package io.systole.scheduler.result.outage;

import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;

/// The impact of a plan on one resource. Instances of clones and members of groups are resources of their own.
public sealed interface ResourceImpact {
    /// Returns the resource's id, instance number included.
    String resource();

    /// The resource migrates without interruption. Completing an unfinished migration counts as well.
    record Live(String resource, NodeName from, NodeName to) implements ResourceImpact {}

    /// A clone instance leaves a drained node. Other instances keep running, and nothing that uses this one is
    /// interrupted, so this is no outage of the service.
    ///
    /// @param service the clone
    record Leaves(String resource, NodeName from, String service) implements ResourceImpact {}

    /// The resource is stopped, or goes down with its node.
    ///
    /// @param canMigrate  whether it is allowed to migrate live
    /// @param to          the node on which it starts again, if any
    /// @param root        where the interruption begins
    /// @param because     why, as a sentence
    /// @param rules       ids of the constraints that force it, if any do
    /// @param promotedOn  the node on which another instance is promoted instead
    record Outage(
            String resource,
            boolean canMigrate,
            NodeName from,
            Optional<NodeName> to,
            Root root,
            InterruptionCause kind,
            Justification justification,
            String because,
            List<String> rules,
            Optional<NodeName> promotedOn)
            implements ResourceImpact {
        public Outage {
            rules = List.copyOf(rules);
        }

        /// The resource where an interruption begins: the interrupted one, or one that it depends on.
        ///
        /// @param because the causes of what happens to it
        public record Root(String resource, String because) {}

        /// Returns a copy in which the resource starts again on this node, or not at all.
        public Outage endingOn(Optional<NodeName> node) {
            return new Outage(
                    resource,
                    canMigrate,
                    from,
                    node,
                    root,
                    kind,
                    justification,
                    because,
                    rules,
                    promotedOn);
        }

        public Outage causedBy(String text) {
            return new Outage(
                    resource,
                    canMigrate,
                    from,
                    to,
                    root,
                    kind,
                    justification,
                    text,
                    rules,
                    promotedOn);
        }

        /// Whether the outage has another cause than a failure or loss.
        public boolean isPlanned() {
            return justification != Justification.FORCED;
        }
    }
}
