package io.systole.scheduler.order.precedence;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionReason;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.OrderFlags;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.placement.decision.InstanceHandover;
import io.systole.scheduler.placement.need.BootDependency;
import io.systole.scheduler.placement.need.Needs;
import io.systole.scheduler.placement.need.PostponedBoots;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Restarts a dependant that is still running when its dependency *boots*: starts after an outage. The orderings alone
/// miss that if a transition was aborted before the dependant was stopped, or if a clone's last instance is on another host.
///
/// ```
/// db start        =>        app stop ─> db start ─> app start
/// ```
///
/// The dependant's stop comes first, because after the boot no later plan could see that a restart is still due. The dependant
/// keeps running for as long as one of its dependencies can't start. [BootDependency] defines the boot of a clone or a set.
public final class RestartsAfterBoot {
    private final PlanDraft draft;
    private final Situation situation;
    private final Assignment assignment;
    private final Constraints constraints;
    private final Needs needs;
    private final InstanceHandover handover;
    private final Map<BootDependency, Optional<List<Action>>> bootsByDependency = new HashMap<>();

    public RestartsAfterBoot(Planning planning, Needs needs) {
        this.draft = planning.draft();
        this.situation = planning.situation();
        this.assignment = planning.assignment();
        this.constraints = planning.constraints();
        this.needs = needs;
        this.handover = new InstanceHandover(situation, assignment);
    }

    /// Adds the restarts. Call this once it is known which starts can run.
    ///
    /// @return whether the draft has changed
    public boolean add() {
        if (draft.actions().stream().noneMatch(it -> isBoot(it) || isForcedRestart(it)))
            return false;
        // These resources don't boot in this transition, because they are still being probed or a
        // dependant can't be stopped yet. They cause no restart now.
        Set<Primitive> postponed =
                PostponedBoots.of(situation, needs, this::isProbed, this::isStopped);
        boolean hasChanged = false;
        var handedOver = new HashSet<BootDependency>();
        for (Primitive dependant : situation.primitives()) {
            if (!situation.of(dependant).isActive() && isProbed(dependant))
                orderProbesBeforeBoots(dependant);
            if (!mayRestart(dependant)) continue;
            needs.bootDependenciesOf(dependant).stream()
                    .filter(handedOver::add)
                    .forEach(this::handOver);
            List<Action> boots = boots(dependant);
            if (boots.isEmpty()
                    || boots.stream()
                            .flatMap(it -> it.primitive().stream())
                            .anyMatch(postponed::contains)) continue;
            restart(dependant, boots);
            hasChanged = true;
        }
        return hasChanged;
    }

    /// Orders the probes of a dependant that seems to be down before the boots. A probe that finds the dependant running
    /// ends the transition, so that the next plan can stop the dependant before the boot. `YIELDS` drops an order that
    /// would close a cycle. The boots of clone instances don't wait for these probes.
    private void orderProbesBeforeBoots(Primitive dependant) {
        for (Action boot : boots(dependant))
            if (!(boot.primitive().orElseThrow().top() instanceof Clone))
                for (Action probe : draft.actionsOf(dependant))
                    if (probe.isProbe() && probe.isOn(Node::isClusterNode))
                        draft.relate(probe, boot, OrderFlag.PLAIN, OrderFlag.YIELDS);
    }

    /// Avoids the boot of a clone or a set whose last running members stop for good while others start: they stop afterwards.
    /// One that has lost its ticket must not wait, because another site may start it.
    private void handOver(BootDependency dependency) {
        if (!dependency.isUpWith(situation::isServing)
                || dependency.isUpWith(
                        it -> situation.isServing(it) && assignment.node(it).isPresent())) return;
        for (Primitive leaving : dependency.primitives())
            if (situation.isServing(leaving)
                    && assignment.node(leaving).isEmpty()
                    && !constraints.lacksTicket(leaving))
                for (Action stop : draft.all(leaving, Task.STOP))
                    for (Primitive coming : dependency.primitives())
                        for (Action boot : bootsOf(coming))
                            draft.relate(boot, stop, OrderFlag.PLAIN, OrderFlag.YIELDS);
    }

    /// Whether the dependant runs healthy on one node, and may be stopped there. Clone instances are not restarted.
    private boolean mayRestart(Primitive dependant) {
        var activity = situation.of(dependant);
        return activity.active().size() == 1
                && situation.of(activity.active().getFirst()).isClean()
                && !activity.failed()
                && !activity.isLocationUncertain()
                && !(dependant.top() instanceof Clone)
                && assignment.isManaged(dependant)
                && (!assignment.holds().keepsRunning(dependant) || isOnlySpared(dependant));
    }

    /// Whether an earlier round has held the dependant only for its own sake, as while its dependency could not start.
    private boolean isOnlySpared(Primitive dependant) {
        return assignment
                .holds()
                .holdOf(dependant)
                .filter(it -> it.reason().equals(new HoldReason.Spares(dependant)))
                .isPresent();
    }

    /// Returns the starts of the resource's dependencies that are down, or none if one of them stays down.
    private List<Action> boots(Primitive dependant) {
        var boots = new ArrayList<Action>();
        for (BootDependency dependency : needs.bootDependenciesOf(dependant)) {
            var own = bootsByDependency.computeIfAbsent(dependency, this::boots);
            if (own.isEmpty()) return List.of();
            boots.addAll(own.get());
        }
        return List.copyOf(boots);
    }

    /// Returns empty if the dependency stays down.
    private Optional<List<Action>> boots(BootDependency dependency) {
        if (!dependency.isUpWith(it -> situation.of(it).isActive() || !bootsOf(it).isEmpty()))
            return Optional.empty();
        var boots = new ArrayList<Action>();
        for (Primitive down : dependency.down(situation)) boots.addAll(bootsOf(down));
        if (dependency.isUpWith(situation::isServing)
                && !dependency.isUpWith(it ->
                        !bootsOf(it).isEmpty()
                                || (situation.isServing(it) && forcedRestartsOf(it).isEmpty())))
            for (Primitive part : dependency.primitives()) boots.addAll(forcedRestartsOf(part));
        return Optional.of(boots);
    }

    private List<Action> bootsOf(Primitive resource) {
        return draft.all(resource, Task.START).stream().filter(this::isBoot).toList();
    }

    private List<Action> forcedRestartsOf(Primitive resource) {
        return draft.all(resource, Task.START).stream().filter(this::isForcedRestart).toList();
    }

    private boolean isProbed(Primitive resource) {
        return draft.actionsOf(resource).stream()
                .anyMatch(it -> it.isProbe() && it.isRequired() && it.isRunnable());
    }

    /// Whether the plan stops the resource on this node anyway, and not as the end of a live migration.
    private boolean isStopped(Primitive resource, Node node) {
        return draft.actionsOn(resource, Task.STOP, node).stream()
                .anyMatch(it -> it.isRequired() && it.isRunnable() && !it.isMigratable());
    }

    /// Whether the action really starts a managed resource that is down, has failed or is lost.
    private boolean isBoot(Action action) {
        return startedBy(action).filter(it -> !situation.isServing(it)).isPresent();
    }

    /// Whether the action starts a member of a cloned group that has first stopped with its node. The orderings miss that
    /// outage of the last whole instance if a part of another one stays up.
    private boolean isForcedRestart(Action action) {
        Primitive it = startedBy(action).orElse(null);
        return it != null
                && it.top() instanceof Clone
                && it.parent().orElseThrow() instanceof Group
                && situation.isServing(it)
                && !it.isMigratable()
                && situation.of(situation.currentNode(it).orElseThrow()).shuttingDown()
                && !handover.startsBeforeStop(it);
    }

    private Optional<Primitive> startedBy(Action action) {
        return action.is(Task.START)
                        && action.isRequired()
                        && action.isRunnable()
                        && !action.isPseudo()
                ? action.primitive().filter(assignment::isManaged)
                : Optional.empty();
    }

    /// Orders the dependant's stop before each boot, and its start after it. `PULLS_THEN` makes that start required, and
    /// so the stop too. A restart replaces any live migration.
    private void restart(Primitive dependant, List<Action> boots) {
        for (Action boot : boots) {
            for (Action stop :
                    draft.actionsOn(
                            dependant, Task.STOP, situation.of(dependant).active().getFirst()))
                draft.addRelation(stop, boot, OrderFlags.of(OrderFlag.PLAIN, OrderFlag.YIELDS));
            for (Action start : draft.all(dependant, Task.START)) {
                draft.addRelation(
                        boot, start, OrderFlags.of(OrderFlag.PLAIN, OrderFlag.PULLS_THEN));
                // The hold would stop the flag.
                if (assignment.holds().keepsRunning(dependant)) {
                    start.require();
                    start.suggestReason(ActionReason.Effect.REQUIRED, boot);
                }
                if (!start.isMigratable()) continue;
                start.setMigratable(false);
                start.suggestReason(ActionReason.Effect.NOT_LIVE, boot);
            }
        }
    }
}
