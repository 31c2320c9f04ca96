package io.systole.scheduler.placement.observe;

import io.systole.cib.config.ResourceDefinition.BundleDefinition;
import io.systole.model.ExitCode;
import io.systole.model.NodeName;
import io.systole.model.OperationKey;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.FailedOperation;
import io.systole.scheduler.facts.situation.ResourceActivity;
import io.systole.scheduler.facts.situation.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Builds the displayed status, a [ResourceStatus], of a primitive, group, clone or bundle. What is shown, and in which
/// words, follows Pacemaker's tools.
final class ResourceObserver {
    /// Whether operations in progress are shown.
    enum Pending {
        SHOWN,
        HIDDEN
    }

    private final Situation situation;
    private final Pending pending;

    /// The probes that have found the agent or its configuration missing. The situation lists them among the failed
    /// operations, even where they only mean that the resource is stopped on that node.
    private final List<FailedOperation> notInstalled;

    ResourceObserver(Situation situation, Pending pending) {
        this.situation = situation;
        this.pending = pending;
        this.notInstalled =
                situation.failedOperations().stream()
                        .filter(it -> FailedOperation.isMaskedProbe(it.entry()))
                        .toList();
    }

    /// Returns the status of a top-level resource; empty for an internal one, and for a removed one unless all of it runs.
    Optional<ResourceStatus> observeTopLevel(Resource resource) {
        if (resource.isRemoved() && !RunningState.of(situation, resource).isFull())
            return Optional.empty();
        if (resource.metaIsTrue("internal_rsc")) return Optional.empty();
        return Optional.of(observe(resource));
    }

    ResourceStatus observe(Resource resource) {
        return switch (resource) {
            case Primitive primitive -> single(primitive);
            case Group group -> group(group);
            case Clone clone -> new CloneObserver(situation, this, pending).observe(clone);
            case Bundle bundle -> bundle(bundle);
        };
    }

    /// Shows a primitive on its current node, or else on the node of its pending operation or its shutdown lock.
    private ResourceStatus.Single single(Primitive primitive) {
        var activity = situation.of(primitive);
        var node =
                situation
                        .currentNode(primitive)
                        .or(() -> activity.pending().map(ResourceActivity.Pending::node))
                        .or(() -> activity.lock().map(ResourceActivity.Lock::node));
        return single(primitive, primitive.plainName(), node);
    }

    /// Shows a primitive under this name. If it is active on several nodes, they are listed in place of `where`.
    private ResourceStatus.Single single(Primitive primitive, String name, Optional<Node> where) {
        var activity = situation.of(primitive);
        boolean isActiveTwice = activity.active().size() > 1;
        var node = isActiveTwice ? Optional.<Node>empty() : where;
        var role = displayedRole(primitive, activity);
        return new ResourceStatus.Single(
                name,
                primitive.agent(),
                primitive.isRemoved(),
                activity.failed(),
                role,
                activity.failed() ? Optional.empty() : pendingLabel(activity),
                node.map(Node::name),
                role == Role.STOPPED ? missing(primitive, node) : Optional.empty(),
                flags(primitive, activity, node),
                isActiveTwice ? primitive.definition().attribute("description") : Optional.empty(),
                isActiveTwice ? names(activity.active()) : List.of());
    }

    private static Role displayedRole(Primitive primitive, ResourceActivity activity) {
        boolean unpromoted = activity.role() == Role.STARTED && primitive.options().promotable();
        return unpromoted ? Role.UNPROMOTED : activity.role();
    }

    private Optional<String> pendingLabel(ResourceActivity activity) {
        if (pending == Pending.HIDDEN) return Optional.empty();
        return activity.pending()
                .flatMap(operation ->
                        switch (operation.task()) {
                            case Task.START -> Optional.of("Starting");
                            case Task.STOP -> Optional.of("Stopping");
                            case Task.MIGRATE_TO, Task.MIGRATE_FROM -> Optional.of("Migrating");
                            case Task.PROMOTE -> Optional.of("Promoting");
                            case Task.DEMOTE -> Optional.of("Demoting");
                            default -> Optional.empty();
                        });
    }

    private List<String> flags(
            Primitive primitive, ResourceActivity activity, Optional<Node> node) {
        var flags = new ArrayList<String>(2);
        if (node.isPresent()) {
            var condition = situation.of(node.get());
            if (!condition.online() && condition.unclean()) flags.add("UNCLEAN");
            if (activity.lock().filter(lock -> lock.node() == node.get()).isPresent())
                flags.add("LOCKED");
        }
        if (pending == Pending.SHOWN && activity.monitorPending()) flags.add("Monitoring");
        switch (primitive.targetRole()) {
            case STOPPED -> flags.add("disabled");
            case UNPROMOTED -> {
                if (primitive.options().promotable())
                    flags.add("target-role:" + primitive.meta("target-role").orElse(""));
            }
            case UNKNOWN, STARTED, PROMOTED -> {}
        }
        if (activity.blocked()) flags.add("blocked");
        else if (activity.maintenance()) flags.add("maintenance");
        else if (!activity.managed()) flags.add("unmanaged");
        if (activity.failureIgnored()) flags.add("failure ignored");
        return flags;
    }

    private ResourceStatus.Group group(Group group) {
        var members = group.members().stream().map(this::single).toList();
        return new ResourceStatus.Group(group.id(), flags(group), members);
    }

    /// Returns the flags in the heading of a group or clone.
    List<String> flags(Resource collective) {
        var flags = new ArrayList<String>(2);
        if (isDisabled(collective)) flags.add("disabled");
        flags.addAll(maintenanceFlags(collective));
        return flags;
    }

    /// Whether the resource must not run, or must not be promoted although it could be.
    static boolean isDisabled(Resource resource) {
        return switch (resource.targetRole()) {
            case STOPPED -> true;
            case UNPROMOTED -> resource.options().promotable();
            case UNKNOWN, STARTED, PROMOTED -> false;
        };
    }

    private List<String> maintenanceFlags(Resource collective) {
        var activity = situation.of(collective);
        if (activity.maintenance()) return List.of("maintenance");
        return activity.managed() ? List.of() : List.of("unmanaged");
    }

    private ResourceStatus.Bundle bundle(Bundle bundle) {
        var definition = (BundleDefinition) bundle.definition();
        var flags = new ArrayList<String>(2);
        if (bundle.isUnique()) flags.add("unique");
        flags.addAll(maintenanceFlags(bundle));
        return new ResourceStatus.Bundle(
                bundle.id(),
                definition.container().getOrDefault("image", ""),
                bundle.replicas().size() > 1,
                flags,
                bundle.replicas().stream().map(this::replica).toList());
    }

    /// A replica is shown as its bundled primitive, with the name of its connection and the node of its container. If the
    /// container isn't active, no node is shown, even if an operation on the container is pending.
    private ResourceStatus.Single replica(Bundle.Replica replica) {
        var shown = replica.instance().orElse(replica.container());
        String name =
                replica.connection().orElse(replica.container()).id()
                        + replica.addressText().map(address -> " (" + address + ")").orElse("");
        return single(shown, name, situation.currentNode(replica.container()));
    }

    /// Returns the result of a probe in [#notInstalled] as text, to show why the resource is stopped. If `node` is empty, a
    /// probe on any node counts.
    Optional<String> missing(Resource resource, Optional<Node> node) {
        for (FailedOperation failed : notInstalled) {
            boolean there =
                    failed.entry()
                            .node()
                            .filter(name -> node.isEmpty() || node.get().name().isSame(name))
                            .isPresent();
            if (there && concerns(failed, resource))
                return Optional.of(ExitCode.text(failed.entry().exitCode()));
        }
        return Optional.empty();
    }

    /// Whether the operation belongs to the resource. A history may name an instance of a clone without its number.
    private static boolean concerns(FailedOperation failed, Resource resource) {
        var name = failed.entry().operationKey().map(OperationKey::resource);
        if (name.isEmpty()) return false;
        if (name.get().equals(resource.id())) return true;
        return resource.top() instanceof Clone clone && name.get().equals(clone.childId());
    }

    static List<NodeName> names(List<Node> nodes) {
        return nodes.stream().map(Node::name).toList();
    }
}
