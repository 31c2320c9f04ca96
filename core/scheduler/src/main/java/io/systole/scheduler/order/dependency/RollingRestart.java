package io.systole.scheduler.order.dependency;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionOrder;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.facts.constraint.Ordering;
import io.systole.scheduler.facts.constraint.Ordering.Event;
import io.systole.scheduler.facts.drift.Drift;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.InstanceHandover;
import io.systole.scheduler.placement.need.ServingInstances;
import java.util.List;
import java.util.stream.Stream;

/// Staggers restarts for an ordering constraint that needs a minimum of its `first` resources, under the `continuity` policy. If
/// too few of these resources stay up, the *movers* take turns: those that move by stop and start, or restart for a changed
/// definition. So the minimum is up at any time.
record RollingRestart(
        PlanDraft draft,
        Situation situation,
        Assignment assignment,
        ServingInstances serving,
        InstanceHandover handover,
        Drift drift) {
    /// Whether the minimum is up all the time, even without staggered restarts.
    boolean isNeedless(Ordering.AtLeast ordering) {
        return spare(ordering, /* inTurn= */ List.of()) >= 0;
    }

    /// Whether staggered restarts keep the minimum up all the time.
    boolean meetsMinimum(Ordering.AtLeast ordering) {
        return spare(ordering, inTurn(ordering)) > 0;
    }

    /// Orders the restarts in turn, unless the minimum can't be met anyway.
    void add(Ordering.AtLeast ordering) {
        var inTurn = inTurn(ordering);
        int spare = spare(ordering, inTurn);
        if (spare <= 0) return;
        // Each one stops only after the one `spare` places before it has started. So at most
        // `spare` are down at once.
        for (int i = 0; i + spare < inTurn.size(); i++)
            draft.order(
                    ActionOrder.side(inTurn.get(i), Task.START),
                    ActionOrder.side(inTurn.get(i + spare), Task.STOP),
                    OrderFlag.PLAIN);
    }

    /// Returns how many of the resources may be down at the same time.
    private int spare(Ordering.AtLeast ordering, List<Resource> inTurn) {
        int stayingUp = (int) ordering.firsts().stream().filter(this::staysUp).count();
        return stayingUp + inTurn.size() - ordering.minimum();
    }

    private boolean staysUp(Event first) {
        return serving.staysUp(first.resource(), first.task()) && !isRedefined(first.resource());
    }

    boolean isRedefined(Resource resource) {
        return resource.primitives().stream()
                .anyMatch(it -> drift.isRedefined(it) && assignment.isManaged(it));
    }

    /// Returns the movers that can be staggered. If the minimum is up now, they follow the resources that are started or
    /// recovered.
    private List<Resource> inTurn(Ordering.AtLeast ordering) {
        List<Resource> started =
                ordering.firsts().stream()
                        .filter(it -> it.task().equals(Task.START))
                        .map(Event::resource)
                        .toList();
        List<Resource> movers = started.stream().filter(this::movesAlone).toList();
        if (spare(ordering, movers) < 0) return movers;
        return Stream.concat(started.stream().filter(this::comesUp), movers.stream()).toList();
    }

    /// Whether the resource, or a member of it, is down, and all of it will run.
    private boolean comesUp(Resource resource) {
        List<Primitive> parts = resource.primitives();
        return !waitsForSiblings(resource)
                && !parts.stream().allMatch(situation::isServing)
                && parts.stream()
                        .allMatch(
                                it -> assignment.isManaged(it) && assignment.node(it).isPresent());
    }

    /// Whether the resource is healthy, and is stopped and started without waiting for other instances.
    private boolean movesAlone(Resource resource) {
        if (resource instanceof Clone || staysUp(new Event(resource, Task.START))) return false;
        var active = situation.of(resource).active();
        var to = assignment.location(resource);
        if (active.size() != 1 || to.isEmpty()) return false;
        boolean restarts = to.get() != active.getFirst() || isRedefined(resource);
        if (!restarts || !assignment.of(active.getFirst()).isClean()) return false;
        boolean isHealthy =
                resource.primitives().stream()
                        .map(situation::of)
                        .allMatch(it -> it.isActive() && !it.failed() && it.managed());
        return isHealthy && !waitsForSiblings(resource);
    }

    /// Whether the resource belongs to a clone that dictates the sequence of its instances: it is ordered, or all its
    /// instances stop before any starts.
    private boolean waitsForSiblings(Resource resource) {
        for (Resource at = resource; at.parent().isPresent(); at = at.parent().get())
            if (at.parent().get() instanceof Clone clone)
                return clone.copies().ordered() || !handover.needsNoSequence(clone);
        return false;
    }
}
