package io.systole.scheduler.actions.plan;

import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The immutable result of planning: all actions of one decision, which of them are required and can run, and their order. It
/// is made by [PlanDraft#freeze], and the transition graph is written from it.
public final class ActionPlan {
    private final List<PlannedAction> actions;
    private final List<PlannedAction> chosen;

    /// The actions of each resource, by resource index.
    private final List<List<PlannedAction>> byResource;

    /// The orders that lead to each action, at the index `id - 1`.
    private final List<List<PlannedInput>> inputs;

    private final Map<PlannedAction, PlannedAction> culprits;
    private final List<MoveKind> moves;
    private final Set<Resource> reloading;
    private final Set<Primitive> withheld;

    /// The actions that [#without] has taken out of the transition.
    private final Set<PlannedAction> excluded;

    /// @param drafts all actions by their ids, which begin at 1
    /// @param chosen the actions that are part of the transition
    /// @param moves  by resource index
    ActionPlan(
            List<Action> drafts,
            List<Action> chosen,
            List<MoveKind> moves,
            Set<Resource> reloading,
            Set<Primitive> withheld) {
        this.actions = drafts.stream().map(PlannedAction::new).toList();
        this.chosen = chosen.stream().map(this::frozen).toList();
        this.byResource = byResource(actions, moves.size());
        this.inputs = drafts.stream().map(this::frozenInputs).toList();
        this.culprits = new HashMap<>();
        for (Action draft : drafts)
            draft.culprit().ifPresent(it -> culprits.put(frozen(draft), frozen(it)));
        this.moves = List.copyOf(moves);
        this.reloading = Collections.unmodifiableSet(new LinkedHashSet<>(reloading));
        this.withheld = Collections.unmodifiableSet(new LinkedHashSet<>(withheld));
        this.excluded = Set.of();
    }

    private ActionPlan(
            ActionPlan whole, Set<PlannedAction> excluded, List<List<PlannedInput>> inputs) {
        this.actions = whole.actions;
        this.chosen = whole.chosen.stream().filter(action -> !excluded.contains(action)).toList();
        this.byResource = whole.byResource;
        this.inputs = inputs;
        this.culprits = whole.culprits;
        this.moves = whole.moves;
        this.reloading = whole.reloading;
        this.withheld = whole.withheld;
        this.excluded = excluded;
    }

    private static List<List<PlannedAction>> byResource(List<PlannedAction> actions, int size) {
        var found = new ArrayList<List<PlannedAction>>(size);
        for (int i = 0; i < size; i++) found.add(new ArrayList<>(4));
        for (PlannedAction action : actions)
            action.resource().ifPresent(resource -> found.get(resource.index()).add(action));
        found.replaceAll(Collections::unmodifiableList);
        return Collections.unmodifiableList(found);
    }

    private PlannedAction frozen(Action draft) {
        return actions.get(draft.id() - 1);
    }

    private List<PlannedInput> frozenInputs(Action draft) {
        return draft.before().stream()
                .map(it -> new PlannedInput(frozen(it.other()), it.flags(), it.isTaken()))
                .toList();
    }

    /// Returns all actions, oldest first.
    public List<PlannedAction> actions() {
        return actions;
    }

    /// Returns the actions that are part of the transition, in the order in which they are written.
    public List<PlannedAction> chosen() {
        return chosen;
    }

    /// Returns the resource's actions, oldest first.
    public List<PlannedAction> of(Resource resource) {
        return byResource.get(resource.index());
    }

    /// Returns the orders in which this action is the later one, sorted by the id of the earlier action.
    public List<PlannedInput> inputs(PlannedAction action) {
        return inputs.get(action.id() - 1);
    }

    /// Returns the actions that this one really waits for, sorted by id.
    public Stream<PlannedAction> awaitedBy(PlannedAction action) {
        return inputs(action).stream().filter(PlannedInput::isTaken).map(PlannedInput::action);
    }

    /// Returns the action of another resource that this action's reason refers to, if any.
    public Optional<PlannedAction> culprit(PlannedAction action) {
        return Optional.ofNullable(culprits.get(action));
    }

    /// Whether the action can run. It can't if [#without] has excluded it.
    public boolean isRunnable(PlannedAction action) {
        return action.isRunnable() && !excluded.contains(action);
    }

    /// Whether the plan has a probe of the resource that is required and can run.
    public boolean probes(Primitive resource) {
        return due(resource, Task.MONITOR).findAny().isPresent();
    }

    /// Whether the plan stops the resource on this node. The stop that follows a live migration doesn't count.
    public boolean stops(Primitive resource, Node node) {
        return due(resource, Task.STOP).anyMatch(it -> it.isOn(node))
                && due(resource, Task.MIGRATE_FROM).findAny().isEmpty();
    }

    /// Returns the resource's one-time actions of this task that are required and can run.
    private Stream<PlannedAction> due(Primitive resource, TaskName task) {
        return of(resource).stream()
                .filter(it ->
                        it.is(task)
                                && it.intervalMillis() == 0
                                && it.isRequired()
                                && isRunnable(it));
    }

    public List<PlannedAction> chosen(Predicate<PlannedAction> which) {
        return chosen().stream().filter(which).toList();
    }

    public MoveKind moveOf(Resource resource) {
        return moves.get(resource.index());
    }

    /// Returns the resources whose agents reload changed parameters without a restart.
    public Set<Resource> reloading() {
        return reloading;
    }

    /// Returns the clone instances that may not run although they may have a node, because an instance that they need is missing.
    public Set<Primitive> withheld() {
        return withheld;
    }

    /// Returns the oldest non-recurring action for this task, on `node` or, if `node` is empty, anywhere.
    public Optional<PlannedAction> oldest(Resource resource, TaskName task, Optional<Node> node) {
        for (PlannedAction action : of(resource))
            if (action.intervalMillis() == 0
                    && action.is(task)
                    && (node.isEmpty() || action.isOn(node.get()))) return Optional.of(action);
        return Optional.empty();
    }

    /// Returns a plan in which these actions can't run and don't get into the transition.
    public ActionPlan without(Set<PlannedAction> excludedActions) {
        if (excludedActions.isEmpty()) return this;
        var all = new HashSet<>(excluded);
        all.addAll(excludedActions);
        return new ActionPlan(this, all, inputs);
    }

    /// Returns a plan in which each of `thens` also waits for all of `firsts`.
    public ActionPlan withOrders(
            Collection<PlannedAction> firsts, Collection<PlannedAction> thens) {
        if (firsts.isEmpty() || thens.isEmpty()) return this;
        var all = new ArrayList<>(inputs);
        for (PlannedAction then : thens) {
            var more = new ArrayList<>(inputs(then));
            more.removeIf(it -> firsts.contains(it.action()));
            for (PlannedAction first : firsts)
                more.add(
                        new PlannedInput(
                                first, OrderFlags.of(OrderFlag.PLAIN), /* isTaken= */ true));
            more.sort(Comparator.comparingInt(it -> it.action().id()));
            all.set(then.id() - 1, List.copyOf(more));
        }
        return new ActionPlan(this, excluded, List.copyOf(all));
    }
}
