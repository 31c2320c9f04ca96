package io.systole.scheduler.facts.drift;

import io.systole.cib.status.HistoryEntry;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The differences between the running resources and their configuration, such as changed parameters. The scheduler detects them
/// once per run, and plans reloads, restarts and cancellations for them.
public final class Drift {
    /// Whether secrets in the CIB are reliable.
    public enum Secrets {
        /// Secrets may have been masked when the CIB was saved, so a difference only in secrets is ignored.
        MASKED,
        KNOWN
    }

    /// A change that concerns only secrets, so nothing is done.
    public record SecretChange(Primitive resource, Node node, HistoryEntry entry) {}

    private final ReloadOrRestart comparison;
    private final List<Difference> differences;
    private final List<DeferredComparison> deferredComparisons;
    private final Set<Resource> agentChanged = new HashSet<>();
    private final Set<Resource> replaced = new HashSet<>();
    private final Set<Resource> redefined = new HashSet<>();
    private final Set<Resource> awaitingChangeMonitor = new HashSet<>();

    private Drift(ReloadOrRestart comparison, DriftSearch search) {
        this.comparison = comparison;
        this.differences = List.copyOf(search.differences());
        this.deferredComparisons = List.copyOf(search.deferredComparisons());
        for (Difference difference : differences) {
            if (difference instanceof Difference.AgentChanged)
                agentChanged.add(difference.resource());
            if (difference instanceof Difference.Replaced
                    || difference instanceof Difference.Inconclusive)
                replaced.add(difference.resource());
            if (difference.interrupts()) redefined.add(difference.resource());
            if (difference instanceof Difference.CheckNeeded)
                awaitingChangeMonitor.add(difference.resource());
        }
    }

    public static Drift detect(Situation situation, Secrets secrets) {
        var comparison = new ReloadOrRestart(situation, secrets);
        var search = new DriftSearch(situation, comparison);
        search.run();
        return new Drift(comparison, search);
    }

    /// Returns the differences by node in natural name order, and for each node in the order of its history.
    public List<Difference> differences() {
        return differences;
    }

    /// Whether the resource runs anywhere with another agent than the configured one.
    public boolean agentChanged(Primitive resource) {
        return agentChanged.contains(resource);
    }

    /// Whether the resource's new parameters seem to name another guest or service than the running one, or a monitor could
    /// not rule that out. Such a resource can't migrate.
    public boolean isReplaced(Primitive resource) {
        return replaced.contains(resource);
    }

    /// Whether a change of the resource's definition calls for a restart or a stop.
    public boolean isRedefined(Primitive resource) {
        return redefined.contains(resource);
    }

    /// Whether the resource has `on-change=keep`, and a monitor has yet to test whether it runs with its changed
    /// parameters.
    public boolean needsChangeMonitor(Primitive resource) {
        return awaitingChangeMonitor.contains(resource);
    }

    /// Returns the comparisons that can be made only after containers have been placed. They concern the connections of
    /// bundles, whose parameters include the address of the container's host.
    public List<DeferredComparison> deferredComparisons() {
        return deferredComparisons;
    }

    /// Makes a deferred comparison.
    ///
    /// @param host where the container will run, otherwise where it runs now
    public List<Difference> settle(DeferredComparison deferred, Optional<Node> host) {
        var address = host.map(node -> node.name().value());
        return switch (deferred) {
            case DeferredComparison.OfOperation(var connection, var node, var entry) ->
                    comparison.judge(connection, node, entry, /* rescheduled= */ false, address);
            case DeferredComparison.OfFailure(var connection, var node, var entry) ->
                    comparison.judgeFailure(connection, node, entry, address);
        };
    }

    /// Returns the changes found so far that concern only secrets.
    public List<SecretChange> secretChanges() {
        return comparison.secretChanges();
    }
}
