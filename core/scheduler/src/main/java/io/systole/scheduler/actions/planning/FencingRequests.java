package io.systole.scheduler.actions.planning;

import static io.systole.scheduler.actions.plan.ActionOrder.side;

import io.systole.model.Behavior;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionReason;
import io.systole.scheduler.actions.plan.Necessity;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.facts.drift.UnfencingDigests;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.RecoveryNeed.FencingWanted;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.List;
import java.util.Optional;

/// Adds fencing and unfencing actions to the draft plan, for any stage that requests them.
///
/// Requests for unfencing do nothing if the cluster doesn't use it, or if the resource doesn't need it.
public final class FencingRequests {
    /// The fence action that unfences a node: it gives the node access to shared devices.
    private static final String ON = "on";

    private final PlanDraft draft;
    private final Situation situation;
    private final Assignment assignment;
    private final String configuredAction;
    private final Optional<UnfencingDigests> digests;
    private final boolean unfences;

    FencingRequests(PlanDraft draft, Situation situation, Assignment assignment) {
        this.draft = draft;
        this.situation = situation;
        this.assignment = assignment;
        var options = situation.options();
        this.configuredAction = options.fencingAction();
        this.digests =
                options.unfencing()
                        ? Optional.of(new UnfencingDigests(situation))
                        : Optional.empty();
        this.unfences = options.unfencing() && options.fencingEnabled();
    }

    /// Returns the fencing action of a node, and creates it if necessary. It is optional until something requires it.
    public Action fencing(Node node) {
        return fencing(node, configuredAction);
    }

    /// Adds an optional fencing. If a node's fencing is requested several times, the first reason is kept.
    public void request(FencingWanted demand) {
        Action fence = fencing(demand.node());
        fence.suggestReason(new ActionReason.Remark(demand.reason().words()));
        if (demand.considerPriorityDelay()) PriorityDelay.apply(fence, demand.node(), situation);
    }

    /// Makes the fencing of an unclean node required, and returns it.
    public Action require(Node node) {
        Action fence = fencing(node);
        fence.require();
        fence.suggestReason(new ActionReason.Remark("node is unclean"));
        // The delay applies only if an earlier request has asked for it.
        if (fence.meta().containsKey("priority-fencing-delay"))
            PriorityDelay.apply(fence, node, situation);
        return fence;
    }

    /// Returns the node's action for `fenceAction`, such as `reboot` or `on`, and creates it if necessary.
    public Action fencing(Node node, String fenceAction) {
        String key = "stonith-" + node.name() + "-" + fenceAction;
        var known = draft.knownClusterAction(key);
        if (known.isPresent()) return known.get();
        Action fence = draft.clusterAction(key, Task.FENCE, Optional.of(node));
        fence.setMeta("on_node", node.name().value());
        fence.setMeta("on_node_uuid", node.id());
        fence.setMeta("stonith_action", fenceAction);
        digests.ifPresent(all -> addDigests(fence, all.of(node)));
        return fence;
    }

    /// Adds the digests of the fence devices' parameters to the action. The node stores the digests, so that a later change of
    /// the parameters is noticed.
    private static void addDigests(Action fence, UnfencingDigests.Summary summary) {
        fence.setMeta("digests-all", summary.all());
        fence.setMeta("digests-secure", summary.secure());
        if (fence.isUnfencing() && summary.isOutdated()) fence.require();
    }

    /// Orders the unfencing of the node before this probe or start, and requires the unfencing unless the node is known to be
    /// unfenced. Under `continuity`, the optional start of a resource that already runs on the node requires no unfencing.
    ///
    /// @param need whether the probe or start is required or optional
    public void unfenceBefore(Action action, Necessity need) {
        if (!unfences || action.node().isEmpty()) return;
        Primitive resource = action.primitive().orElseThrow();
        if (!resource.isFenceDevice() && !resource.options().requires().needsUnfencing()) return;
        Node node = action.node().get();
        Action unfence = fencing(node, ON);
        // PULLS_THEN: a required unfencing makes the start required, too. A probe is only ordered.
        draft.relate(unfence, action, action.isProbe() ? OrderFlag.PLAIN : OrderFlag.PULLS_THEN);
        if (!asksForUnfencing(need) || wasUnfenced(node) || !canUnfence(node)) return;
        unfence.require();
        unfence.suggestReason(
                new ActionReason.Passed(
                        ActionReason.Effect.UNFENCING, action.resource(), action.task()));
    }

    /// Whether an action of this necessity requires unfencing. In Pacemaker even the optional start of a running resource does,
    /// so that the resource is restarted.
    private boolean asksForUnfencing(Necessity necessity) {
        return !situation.follows(Behavior.UNFENCE_WITHOUT_RESTART)
                || necessity == Necessity.REQUIRED;
    }

    /// Unfencing needs a fence device. A remote or guest node also needs its connection resource to be placed. A node that is
    /// unclean or shutting down is not unfenced.
    private boolean canUnfence(Node node) {
        boolean isUnconnected =
                node.connection().filter(it -> assignment.node(it).isEmpty()).isPresent();
        var condition = situation.of(node);
        return situation.inventory().hasFenceDevice()
                && !isUnconnected
                && !condition.unclean()
                && !condition.shuttingDown();
    }

    private static boolean wasUnfenced(Node node) {
        return node.attribute("#node-unfenced").filter(since -> !since.equals("0")).isPresent();
    }

    /// Orders the stop before the unfencing of its node.
    public void unfenceAfter(Action stop) {
        boolean concerned =
                unfences && stop.primitive().orElseThrow().options().requires().needsUnfencing();
        if (!concerned) return;
        Action unfence = fencing(stop.node().orElseThrow(), ON);
        // The resource must leave the node before the node is unfenced again. Under `continuity` it
        // may leave by live migration (LEAVES_FIRST). Under Pacemaker's rules, a required unfencing
        // turns that migration into a stop and a start (PULLS_FIRST).
        if (situation.follows(Behavior.UNFENCE_WITHOUT_RESTART))
            draft.relate(stop, unfence, OrderFlag.PLAIN, OrderFlag.LEAVES_FIRST);
        else draft.relate(stop, unfence, OrderFlag.PULLS_FIRST);
    }

    /// Orders the resource's stop before unfencing and its start afterwards, on every node where it may run. If a
    /// node's unfencing is required, so is the start on that node (`PULLS_THEN_ON_NODE`).
    public void unfenceBetween(Primitive resource) {
        boolean concerned =
                unfences
                        && !resource.isFenceDevice()
                        && resource.options().requires().needsUnfencing();
        if (!concerned) return;
        for (Node node : assignment.initialNodes(resource)) {
            var unfence = fencing(node, ON);
            draft.order(side(resource, Task.STOP), unfence, OrderFlag.PLAIN, OrderFlag.SAME_NODE);
            draft.order(
                    unfence,
                    side(resource, Task.START),
                    OrderFlag.PULLS_THEN_ON_NODE,
                    OrderFlag.SAME_NODE);
        }
    }

    /// Repeats the unfencing of the node after the fence device has changed. If the node can't be unfenced, unfences all nodes on
    /// which the device may run instead.
    public void unfenceAgain(Primitive device, Node node, String reason) {
        if (!unfences) return;
        var nodes = isCleanAndStaying(node) ? List.of(node) : assignment.allowedNodes(device);
        for (Node candidate : nodes) {
            if (!isCleanAndStaying(candidate)) continue;
            Action unfence = fencing(candidate, ON);
            unfence.require();
            unfence.suggestReason(new ActionReason.Remark(reason));
        }
    }

    private boolean isCleanAndStaying(Node node) {
        var condition = situation.of(node);
        return condition.isClean() && !condition.shuttingDown();
    }
}
