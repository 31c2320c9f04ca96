package io.systole.scheduler.placement.observe;

import io.systole.model.NaturalOrder;
import io.systole.model.Role;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.ScoreChange;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.observe.ResourceStatus.Tally;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/// Builds the displayed status of a clone, as Pacemaker shows it. Healthy and stopped instances are summed up in one line
/// per state, a [Tally] such as `Started: [ xen1 xen2 ]`. Instances that are unique, failed, unmanaged or otherwise
/// unusual are listed individually.
final class CloneObserver {
    private final Situation situation;
    private final ResourceObserver observer;
    private final ResourceObserver.Pending pending;

    private final List<ResourceStatus> shown = new ArrayList<>();
    private final List<Node> promoted = new ArrayList<>();
    private final List<Node> started = new ArrayList<>();
    private final List<String> stopped = new ArrayList<>();

    CloneObserver(
            Situation situation, ResourceObserver observer, ResourceObserver.Pending pending) {
        this.situation = situation;
        this.observer = observer;
        this.pending = pending;
    }

    /// Returns the clone's status. Must be called only once, because the instances are collected in this object.
    ResourceStatus.Clone observe(Clone clone) {
        for (Resource instance : clone.children()) classify(clone, instance);
        return new ResourceStatus.Clone(
                clone.id(), clone.childId(), flags(clone), shown, tallies(clone));
    }

    /// Lists the instance individually, or adds it to the stopped, started or promoted ones. An instance of a cloned group
    /// may run only in part.
    private void classify(Clone clone, Resource instance) {
        var running = RunningState.of(situation, instance);
        if (clone.isUnique()) {
            if (!clone.isRemoved() || running.isAny()) show(instance);
        } else if (pending == ResourceObserver.Pending.SHOWN && isPending(instance)) {
            show(instance);
        } else if (!running.isAny()) {
            if (!instance.isRemoved()) stopped.add(instance.id());
        } else if (isRemovedUnmanagedOrFailed(instance) || !running.isFull()) {
            show(instance);
        } else {
            var active = situation.of(instance).active().stream().distinct().toList();
            if (active.size() != 1 || isLost(active.getFirst())) show(instance);
            else if (situation.of(instance).role().above(Role.UNPROMOTED))
                promoted.add(active.getFirst());
            else started.add(active.getFirst());
        }
    }

    private void show(Resource instance) {
        shown.add(observer.observe(instance));
    }

    /// Only primitives have operations, so a group isn't listed individually because of an operation on a member.
    private boolean isPending(Resource instance) {
        return situation.of(instance).pending().isPresent();
    }

    private boolean isRemovedUnmanagedOrFailed(Resource instance) {
        var activity = situation.of(instance);
        return instance.isRemoved()
                || !activity.managed()
                || activity.failed()
                || instance.children().stream().anyMatch(this::isRemovedUnmanagedOrFailed);
    }

    private boolean isLost(Node node) {
        var condition = situation.of(node);
        return !condition.online() && condition.unclean();
    }

    private List<String> flags(Clone clone) {
        var flags = new ArrayList<String>(2);
        if (clone.isPromotable()) flags.add("promotable");
        if (clone.isUnique()) flags.add("unique");
        flags.addAll(observer.flags(clone));
        return flags;
    }

    private List<Tally> tallies(Clone clone) {
        var tallies = new ArrayList<Tally>(3);
        if (!promoted.isEmpty()) tallies.add(new Tally("Promoted", names(promoted)));
        if (!started.isEmpty()) tallies.add(new Tally(startedLabel(clone), names(started)));
        if (clone.isUnique()) return tallies;
        // Below `clone-max` the nodes without an instance are listed, otherwise the stopped ids.
        if (clone.copies().max() > promoted.size() + started.size())
            tallies.addAll(stoppedByNode(clone));
        else if (!stopped.isEmpty()) tallies.add(new Tally("Stopped", sorted(stopped)));
        return tallies;
    }

    private static String startedLabel(Clone clone) {
        if (!clone.isPromotable()) return "Started";
        return targetRole(clone) == Role.UNPROMOTED ? "Unpromoted (target-role)" : "Unpromoted";
    }

    /// Returns the clone's target role, otherwise that of the cloned resource.
    private static Role targetRole(Clone clone) {
        var role = clone.targetRole();
        return role == Role.UNKNOWN ? clone.children().getFirst().targetRole() : role;
    }

    /// Returns the nodes that could have an instance but have none, grouped by the reason. Anonymous instances have no
    /// identity, so their nodes are shown instead of their names.
    private List<Tally> stoppedByNode(Clone clone) {
        var active = situation.of(clone).active();
        String otherwise = targetRole(clone) == Role.STOPPED ? "Stopped (disabled)" : "Stopped";
        var byState = new TreeMap<String, List<String>>();
        for (Node node : possibleNodes(clone)) {
            if (active.contains(node)) continue;
            var state =
                    observer.missing(clone, Optional.of(node))
                            .map(text -> "Stopped (" + text + ")")
                            .orElse(otherwise);
            byState.computeIfAbsent(state, _ -> new ArrayList<>()).add(node.name().value());
        }
        return byState.entrySet().stream()
                .map(entry -> new Tally(entry.getKey(), sorted(entry.getValue())))
                .toList();
    }

    /// Returns the nodes that Pacemaker lists as possible for the clone. In a symmetric cluster these are all nodes, except
    /// those of removed connections, and those of bundles unless [#countsAsOrdinaryNode]. Otherwise they are the nodes
    /// whose scores the clone's history has changed or, if there are none, those on which its state is known.
    private Collection<Node> possibleNodes(Clone clone) {
        var inventory = situation.inventory();
        if (inventory.options().symmetric()) {
            return inventory.nodes().stream()
                    .filter(node ->
                            node.kind() != Node.Kind.BUNDLE || countsAsOrdinaryNode(node, clone))
                    .filter(node -> node.connection().filter(Resource::isRemoved).isEmpty())
                    .toList();
        }
        var touched = new LinkedHashSet<Node>();
        for (ScoreChange change : situation.scoreChanges()) {
            if (change.resource() != clone) continue;
            switch (change) {
                case ScoreChange.Add add -> touched.add(add.node());
                case ScoreChange.AddEverywhere _, ScoreChange.BanFromAll _ ->
                        touched.addAll(inventory.nodes());
            }
        }
        return touched.isEmpty() ? situation.of(clone).knownOn() : touched;
    }

    /// Whether the bundle's node counts as an ordinary node for this clone. It does if the CIB also lists it as a node, and the
    /// clone is configured before the bundle. This only mirrors Pacemaker, where such a node is an ordinary one until the
    /// bundle's configuration is read.
    private boolean countsAsOrdinaryNode(Node node, Clone clone) {
        var inventory = situation.inventory();
        boolean configured =
                inventory.cib().configuration().nodes().stream()
                        .anyMatch(entry -> node.name().isSame(entry.name()));
        return configured
                && node.connection()
                        .filter(connection -> clone.index() < connection.index())
                        .isPresent();
    }

    private static List<String> names(Collection<Node> nodes) {
        return sorted(nodes.stream().map(node -> node.name().value()).toList());
    }

    private static List<String> sorted(List<String> names) {
        return names.stream().sorted(NaturalOrder.INSTANCE).toList();
    }
}
