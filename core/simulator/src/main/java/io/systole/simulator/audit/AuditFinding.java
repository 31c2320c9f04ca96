package io.systole.simulator.audit;

import io.systole.model.NodeName;
import io.systole.simulator.remedy.Fix;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A finding of an [Audit]: the interruptions that have the same resource as their root cause, collected over all hosts.
///
/// @param event     what was simulated for each host: its drain, its loss or its return
/// @param root      the resource that is the root cause, without an instance number
/// @param because   the causes of the interruption of the first of the resources, as text
/// @param cause     like `because`, but without the event itself
/// @param rules     the constraints through which the root's interruption spreads to the other resources
/// @param hosts     the hosts whose drain or loss causes the interruptions
/// @param resources the resources that would be interrupted
/// @param effect    what happens to the resources
/// @param remedy    the fix that would avoid the interruptions
public record AuditFinding(
        HostScenario event,
        String root,
        String because,
        String cause,
        List<String> rules,
        List<NodeName> hosts,
        List<String> resources,
        Effect effect,
        Optional<Tried> remedy) {
    /// What happens to the resources, the mildest first.
    public enum Effect {
        RESTART,
        /// They can't leave the host.
        STAY,
        /// They run on a host whose measured memory is too small.
        OVERFILL,
        /// No instance is promoted afterwards.
        UNPROMOTED,
        /// They stay stopped.
        DOWN
    }

    /// Sorts by the effect, the worst first. With the same effect, a drain or loss comes before a return, and then the
    /// finding with more resources and more hosts.
    static final Comparator<AuditFinding> WORST_FIRST =
            Comparator.comparing(AuditFinding::effect)
                    .thenComparing(finding -> finding.event() != HostScenario.RETURNED)
                    .thenComparingInt(finding -> finding.resources().size())
                    .thenComparingInt(finding -> finding.hosts().size())
                    .reversed();

    public AuditFinding {
        rules = List.copyOf(rules);
        hosts = List.copyOf(hosts);
        resources = List.copyOf(resources);
    }

    AuditFinding with(String newCause, Optional<Tried> tried) {
        return new AuditFinding(
                event, root, because, newCause, rules, hosts, resources, effect, tried);
    }

    /// A fix that avoids all interruptions of a finding.
    ///
    /// @param avoided how many those are, on the host whose event causes the most
    public record Tried(Fix fix, int avoided) {}
}
