package io.systole.scheduler.result.explain;

import io.systole.cib.Cib;
import io.systole.cib.config.ClockRule;
import io.systole.cib.config.VersionDependence;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.NodeState;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.constraint.ClockRules;
import io.systole.scheduler.facts.constraint.ConstraintIndex;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.ClusterOptions;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.FailedOperation;
import io.systole.scheduler.facts.situation.FencingReason;
import io.systole.scheduler.facts.situation.NodeCondition;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.situation.UncertainVmFinder;
import io.systole.scheduler.facts.transfer.AvoidedTarget;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// Finds the causes that lie in a single resource or node: its settings, failures and state. A part of [CauseSearch],
/// which answers `why`. A [Cause] is a [Reason] with the causes behind it (`causedBy`), or with none (`asLeaf`).
final class OwnCauses {
    private final Situation situation;
    private final Inventory inventory;
    private final Assignment assignment;
    private final ConstraintIndex index;
    private final UnaryOperator<String> withoutSecrets;

    OwnCauses(DecidedPlan decided) {
        this.situation = decided.situation;
        this.inventory = decided.inventory;
        this.assignment = decided.assignment;
        this.index = decided.index;
        this.withoutSecrets = decided::withoutSecrets;
    }

    /// Returns what keeps the resource off every node, or keeps the cluster from acting on it.
    List<Cause> of(Primitive primitive) {
        String name = primitive.plainName();
        var activity = situation.of(primitive);
        // If the resource's location is in doubt, that is its only cause.
        Optional<Cause> doubt = uncertainLocation(primitive);
        if (doubt.isPresent()) return List.of(doubt.get());
        var found = new ArrayList<Cause>();
        for (Node node : activity.active())
            if (situation.of(node).maintenance() && !situation.of(node).online())
                found.add(
                        new Reason.MayStillRun(name, node.name(), /* maintenance= */ true)
                                .asLeaf());
        if (primitive.isRemoved()) found.add(removal(primitive).asLeaf());
        if (activity.blocked())
            found.add(
                    blockedByMigration(primitive)
                            .orElseGet(() ->
                                    new Reason.Blocked(name).causedBy(blockCauses(primitive))));
        if (!assignment.isManaged(primitive)) found.addAll(unmanaged(primitive));
        situation
                .storageOutage(primitive)
                .map(it -> new Reason.WaitsForStorage(name, it.storage(), it.describe()).asLeaf())
                .ifPresent(found::add);
        if (inventory.options().isShutDown()) found.add(new Reason.ClusterShutDown().asLeaf());
        else if (inventory.options().stopAll()) found.add(new Reason.EverythingStopped().asLeaf());
        Optional<ClockRule> clock = ClockRules.stopping(primitive, inventory, index.all());
        if (clock.isPresent())
            found.add(
                    new Reason.StoppedByClock(
                                    name, clock.get().id(), clock.get().text(), clock.get().until())
                            .asLeaf());
        else if (primitive.targetRole() == Role.STOPPED)
            found.add(
                    new Reason.Disabled(name, /* requested= */ true)
                            .causedBy(setting(primitive, "target-role")));
        found.addAll(tickets(primitive));
        return List.copyOf(found);
    }

    private Optional<Cause> uncertainLocation(Primitive primitive) {
        String name = primitive.plainName();
        var activity = situation.of(primitive);
        String detail =
                UncertainVmFinder.of(situation, primitive)
                        .map(it -> it.fact() + ". " + it.advice())
                        .orElse("");
        if (activity.migration() instanceof MigrationState.Unseen unseen)
            return Optional.of(
                    new Reason.UnseenOnTarget(name, unseen.target().name(), detail)
                            .causedBy(failures(primitive, unseen.target())));
        if (activity.migration() instanceof MigrationState.Stray it)
            return Optional.of(
                    new Reason.Stray(name, DecidedPlan.names(it.reporters()), detail).asLeaf());
        if (activity.migration() instanceof MigrationState.StillCopying it)
            return Optional.of(
                    new Reason.StillCopying(name, it.source().name(), it.target().name(), detail)
                            .asLeaf());
        if (activity.migration() instanceof MigrationState.AwaitingReports it)
            return Optional.of(new Reason.AwaitingReports(name, it.describe()).asLeaf());
        if (activity.isLocationUncertain()) return Optional.of(new Reason.InDoubt(name).asLeaf());
        return Optional.empty();
    }

    /// Warns that the resource may still run on a lost node, because its last operation there succeeded and was no stop.
    /// Without fencing, the plan assumes that it has stopped. Instances of anonymous clones get no warning.
    List<Cause> unfenced(Primitive primitive) {
        if (inventory.options().fencingEnabled() || !primitive.isUnique()) return List.of();
        String name = primitive.plainName();
        return inventory.nodes().stream()
                .filter(node -> wasRunningWhenLost(primitive, node))
                .map(node -> new Reason.MayStillRun(name, node.name(), /* maintenance= */ false))
                .map(Reason::asLeaf)
                .toList();
    }

    private boolean wasRunningWhenLost(Primitive primitive, Node node) {
        return lostState(situation, node)
                .flatMap(it -> lastEntry(primitive, it))
                .filter(last -> last.exitCode() == ExitCode.OK && !last.is(Task.STOP))
                .isPresent();
    }

    private static Optional<HistoryEntry> lastEntry(Primitive primitive, NodeState node) {
        return node.resource(primitive.id()).stream()
                .flatMap(it -> it.entries().stream())
                .max(Comparator.comparingLong(HistoryEntry::callId));
    }

    /// Returns the node's status entry if it has left the cluster unexpectedly, and has not been fenced since.
    static Optional<NodeState> lostState(Situation situation, Node node) {
        return situation.of(node).online()
                ? Optional.empty()
                : situation
                        .inventory()
                        .cib()
                        .status()
                        .node(node.name().value())
                        .filter(it -> it.attribute("expected", "").equals("member"));
    }

    private Optional<Cause> blockedByMigration(Primitive primitive) {
        return UncertainVmFinder.blockedMigration(situation, primitive)
                .map(it ->
                        new Reason.BlockedByMigration(
                                        primitive.plainName(), it.likely(), it.other())
                                .causedBy(failures(primitive)));
    }

    /// Returns the failures that have blocked the resource: its own, otherwise those in its group, clone or bundle. A
    /// failed stop blocks by default if fencing is disabled, so that option is named, too.
    private List<Cause> blockCauses(Primitive primitive) {
        var found = new ArrayList<>(problems(primitive));
        if (found.isEmpty())
            primitive.topIncludingBundle().forEachPrimitive(other -> found.addAll(problems(other)));
        if (hasFailure(found, Task.STOP) && !inventory.options().fencingEnabled())
            found.add(option("stonith-enabled", "false"));
        return found;
    }

    static boolean hasFailure(List<Cause> causes, Task task) {
        return causes.stream()
                .map(Cause::reason)
                .anyMatch(it ->
                        it instanceof Reason.Failure failure && failure.operation().equals(task));
    }

    /// Explains why the resource, or its group or clone, is unmanaged.
    List<Cause> unmanaged(Primitive primitive) {
        var options = inventory.options();
        var why = new ArrayList<Cause>();
        if (options.maintenanceMode()) why.add(option("maintenance-mode", "true"));
        for (Node node : situation.of(primitive).active())
            if (situation.of(node).maintenance())
                why.add(unfitCause(node, Reason.NodeState.MAINTENANCE, List.of()));
        // The nearest of the resource and its parents that is configured as unmanaged.
        Resource owner =
                primitive.lineage().stream()
                        .filter(it -> it.options().unmanaged())
                        .findFirst()
                        .orElse(primitive);
        boolean maintenance = !why.isEmpty() || owner.metaIsTrue("maintenance");
        String attribute = owner.metaIsTrue("maintenance") ? "maintenance" : "is-managed";
        if (owner.metaIsTrue("maintenance") || !owner.metaIsTrue("is-managed"))
            why.addAll(setting(owner, attribute));
        String value = primitive.meta(attribute).orElse("");
        // The member has a setting of its own, which its unmanaged parent overrides.
        // Reason.Leftover is such a forgotten setting, not the leftover of a migration.
        if (owner != primitive && !value.isEmpty())
            why.add(
                    new Reason.Leftover(primitive.baseId(), attribute, value, owner.baseId())
                            .asLeaf());
        if (primitive.isRemoved() && !options.stopRemoved())
            why.add(option("stop-orphan-resources", "false"));
        var found = new ArrayList<Cause>();
        var node = situation.currentNode(primitive).map(Node::name);
        if (!why.isEmpty())
            found.add(new Reason.Unmanaged(primitive.plainName(), maintenance, node).causedBy(why));
        // As in Pacemaker, no resource is managed while fencing is enabled but has no device.
        if (options.fencingEnabled() && !inventory.hasFenceDevice())
            found.add(new Reason.NoFenceDevice().asLeaf());
        return found;
    }

    /// Returns the cause that says where a meta-attribute is set; empty if it is not set.
    static List<Cause> setting(Resource resource, String name) {
        var owner =
                resource.lineage().stream()
                        .filter(it -> sets(it, name))
                        .findFirst()
                        .map(Resource::baseId);
        return resource.meta(name).stream()
                .map(value -> new Reason.Setting(owner, name, value).asLeaf())
                .toList();
    }

    private static boolean sets(Resource resource, String name) {
        return resource.definition().attribute(name).isPresent()
                || resource.definition().metaAttributes().stream()
                        .flatMap(block -> block.pairs().stream())
                        .anyMatch(pair -> pair.name().equals(name));
    }

    /// Returns `clone-min` or `clone-max` of each clone that the resource is ordered after, if the clone gets fewer instances
    /// than the resource waits for.
    List<Cause> tooFewInstances(Primitive then) {
        var found = new ArrayList<Cause>();
        for (Resource first :
                index.dependencies(then).stream().map(Resource::top).distinct().toList()) {
            if (!(first instanceof Clone clone)) continue;
            int least = LenientParser.atLeast(clone.meta("clone-min").orElse(""), 0);
            long placed =
                    clone.children().stream()
                            .flatMap(it -> assignment.location(it).stream())
                            .count();
            if (placed < least) found.addAll(setting(clone, "clone-min"));
            if (clone.copies().max() < Math.max(1, least))
                found.addAll(setting(clone, "clone-max"));
        }
        return found;
    }

    static Cause option(String name, String value) {
        return new Reason.Option(name, value).asLeaf();
    }

    /// Returns why the resource needs recovery: it has failed, or is active more than once.
    List<Cause> problems(Primitive primitive) {
        var activity = situation.of(primitive);
        var found = new ArrayList<Cause>();
        if (activity.failed())
            for (Node node : activity.active()) found.addAll(failures(primitive, node));
        if (activity.failed() && found.isEmpty()) found.addAll(failures(primitive));
        var nodes = DecidedPlan.names(activity.active());
        // A resource is expected to be active on two nodes while it migrates.
        boolean migrates = activity.halfDone().isPresent() || activity.requiredNode().isPresent();
        if (nodes.size() < 2 || migrates) return found;
        Reason twice =
                hasUnfinishedMigration(primitive, nodes)
                        ? new Reason.ActiveOnBothEnds(primitive.plainName(), nodes)
                        : new Reason.ActiveTwice(primitive.plainName(), nodes, primitive.isVm());
        found.add(twice.asLeaf());
        return found;
    }

    /// Whether the latest operation on one of the two nodes is part of a migration between them, but not a successful arrival.
    private boolean hasUnfinishedMigration(Primitive primitive, List<NodeName> nodes) {
        return nodes.size() == 2
                && nodes.stream()
                        .flatMap(node -> inventory.cib().status().node(node.value()).stream())
                        .flatMap(node -> lastEntry(primitive, node).stream())
                        .filter(it -> it.is(Task.MIGRATE_TO) || !it.succeeded())
                        .flatMap(it -> it.route().stream())
                        .anyMatch(it -> nodes.contains(it.source()) && nodes.contains(it.target()));
    }

    List<Cause> failures(Resource resource) {
        return failures(failed -> concerns(failed.resource(), resource));
    }

    List<Cause> failures(Resource resource, Node node) {
        return failures(failed -> failed.node() == node && concerns(failed.resource(), resource));
    }

    /// Whether a failure of `failed` counts for the resource. Anonymous instances share their failures, and a container has the
    /// failures of the resources inside it.
    private static boolean concerns(Primitive failed, Resource resource) {
        return failed.lineage().contains(resource.uniqueOwner())
                || failed.launcher().filter(resource::equals).isPresent();
    }

    private List<Cause> failures(Predicate<FailedOperation> wanted) {
        return situation.failedOperations().stream().filter(wanted).map(this::failure).toList();
    }

    private Cause failure(FailedOperation failed) {
        var entry = failed.entry();
        if (lacksFencing(failed))
            return new Reason.NeedsFencing(failed.resource().plainName()).asLeaf();
        String result =
                ExecutionStatus.of(entry.status())
                        .filter(it -> it != ExecutionStatus.DONE)
                        .map(Object::toString)
                        .orElse(ExitCode.text(entry.exitCode()))
                        .toLowerCase(Locale.ROOT);
        if (entry.exitCode() == ExitCode.NOT_INSTALLED)
            result =
                    "the agent "
                            + failed.resource().agent()
                            + ", or what it needs, is not installed";
        if (entry.exitCode() == ExitCode.NOT_CONFIGURED)
            result = "its agent reports a wrong configuration, which bans it from all nodes";
        var exitReason = entry.exitReason().map(withoutSecrets);
        String name = failed.resource().plainName();
        var task = entry.isProbe() ? TaskName.of("probe") : entry.task();
        return new Reason.Failure(name, failed.node().name(), task, result, exitReason).asLeaf();
    }

    /// Whether dlm has failed because fencing is disabled. Its agent reports that as a wrong configuration, without a message.
    private boolean lacksFencing(FailedOperation failed) {
        return failed.resource().agent().type().equals("controld")
                && failed.entry().exitCode() == ExitCode.NOT_CONFIGURED
                && !inventory.options().fencingEnabled();
    }

    /// Returns a cause for each failed migration target that `wanted` accepts. The error comes from the history or, if that
    /// has no such failure any more, from the report of `systoled`.
    List<Cause> failedMigrations(Resource resource, Predicate<AvoidedTarget> wanted) {
        var found = new ArrayList<Cause>();
        for (var failed : situation.of(resource).migrations().failedTargets()) {
            var until = Optional.of(failed.until()).filter(_ -> !failed.isOver());
            var to = failed.target().name();
            Predicate<FailedOperation> goesThere =
                    it -> to.isSame(it.entry().attribute("migrate_target", ""));
            var why = failures(goesThere.and(it -> it.resource() == resource));
            // The current node was the source of the failed migration, unless the resource has
            // moved since.
            var source = situation.currentNode(resource).filter(_ -> !failed.hasMigratedSince());
            if (why.isEmpty() && source.isPresent() && failed.error().isPresent())
                why =
                        List.of(
                                new Reason.Failure(
                                                resource.plainName(),
                                                source.get().name(),
                                                Task.MIGRATE_TO,
                                                failed.error().map(withoutSecrets).orElseThrow(),
                                                /* detail= */ Optional.empty())
                                        .asLeaf());
            var reason = new Reason.MigrationFailed(resource.id(), to, failed.failures(), until);
            if (wanted.test(failed)) found.add(reason.causedBy(why));
        }
        return found;
    }

    private List<Cause> tickets(Primitive primitive) {
        return index.all().ticketEffects().stream()
                .filter(effect -> effect.resource() == primitive)
                .map(effect -> ticket(primitive, effect.ticket()))
                .toList();
    }

    /// Returns the cause for a ticket that the resource lacks. A ticket that is granted, but doesn't count, is on standby.
    Cause ticket(Resource resource, String ticket) {
        var state = situation.tickets().get(ticket);
        return new Reason.TicketMissing(
                        resource.plainName(),
                        ticket,
                        /* standby= */ state != null && state.isGranted())
                .asLeaf();
    }

    /// Reports the loss of quorum; empty if there is quorum, or none is needed.
    List<Cause> quorum() {
        var policy = inventory.options().noQuorum();
        if (situation.quorate() || policy == ClusterOptions.NoQuorum.IGNORE) return List.of();
        var missing =
                inventory.nodes().stream()
                        .filter(node -> node.isClusterNode() && !situation.of(node).online())
                        .toList();
        return List.of(
                new Reason.NoQuorum(
                                DecidedPlan.names(missing), policy.name().toLowerCase(Locale.ROOT))
                        .asLeaf());
    }

    /// Explains why the node can't run anything; empty if it can.
    ///
    /// @param known causes that the caller has already found, such as the failure of the node's connection
    List<Cause> unfit(Node node, List<Cause> known) {
        var condition = assignment.of(node);
        if (condition.isUsable()) return List.of();
        var why = new ArrayList<>(known);
        if (condition.online() && (condition.unclean() || condition.standbyOnFail()))
            for (Primitive there : situation.runningOn(node)) {
                why.addAll(problems(there));
                why.addAll(tickets(there));
            }
        if (condition.standbyOnFail() && why.isEmpty())
            why.addAll(failures(failed -> failed.node() == node));
        ClockRules.standby(node, inventory)
                .filter(it -> it.applies() && condition.standby())
                .ifPresent(it ->
                        why.add(
                                new Reason.Rule(
                                                it.id(),
                                                node.name(),
                                                /* applies= */ true,
                                                it.text(),
                                                it.until())
                                        .asLeaf()));
        if (condition.unclean() && !situation.canFence(node)) why.addAll(quorum());
        condition.fencing().ifPresent(demand -> why.addAll(fencingCauses(demand.reason(), node)));
        return List.of(unfitCause(node, state(condition), why));
    }

    private List<Cause> fencingCauses(FencingReason reason, Node node) {
        return switch (reason) {
            case FencingReason.Failed(var resource) -> failures(resource, node);
            case FencingReason.FailedUnderWatchdog(var resource) -> failures(resource, node);
            case FencingReason.OfNode.NO_QUORUM -> quorum();
            case FencingReason.OfNode.NEVER_SEEN, FencingReason.OfNode.FORGOTTEN ->
                    List.of(option("startup-fencing", "true"));
            case FencingReason.OfNode _, FencingReason.Active _ -> List.of();
        };
    }

    private Cause unfitCause(Node node, Reason.NodeState state, List<Cause> why) {
        var condition = assignment.of(node);
        var detail =
                condition
                        .fencing()
                        .filter(_ -> state == Reason.NodeState.UNCLEAN)
                        .map(it -> it.reason().words());
        return new Reason.NodeUnfit(node.name(), state, detail, /* answers= */ condition.online())
                .causedBy(why);
    }

    private static Reason.NodeState state(NodeCondition condition) {
        if (condition.unclean()) return Reason.NodeState.UNCLEAN;
        if (condition.pending()) return Reason.NodeState.JOINING;
        if (!condition.online()) return Reason.NodeState.OFFLINE;
        if (condition.shuttingDown()) return Reason.NodeState.SHUTTING_DOWN;
        if (condition.standbyOnFail()) return Reason.NodeState.STANDBY_AFTER_FAILURE;
        return condition.standby() ? Reason.NodeState.STANDBY : Reason.NodeState.MAINTENANCE;
    }

    private Reason removal(Primitive primitive) {
        Cib cib = situation.inventory().cib();
        return (cib.pacemaker().runsLegacyResources()
                        ? List.<VersionDependence>of()
                        : VersionDependence.in(cib.root()))
                .stream()
                        .filter(it ->
                                it.dropsResource()
                                        && (primitive.baseId().equals(it.resource())
                                                || primitive
                                                        .baseId()
                                                        .startsWith(it.resource() + "-rkt-")))
                        .findFirst()
                        .<Reason>map(
                                it -> new Reason.Unsupported(primitive.plainName(), it.describe()))
                        .orElse(new Reason.Removed(primitive.plainName()));
    }
}
