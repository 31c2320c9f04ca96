package io.systole.scheduler.actions.plan;

import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One action of a plan under construction: a resource operation, a fencing, a shutdown, or a *pseudo*-action, which only marks
/// a point in time.
///
/// An action belongs to a [PlanDraft], and is mutable until the draft is frozen; then it becomes a [PlannedAction]. An action is
/// *optional* until something requires it, and *runnable* unless something prevents it. A [Relation] is an order between
/// this action and one other action.
public final class Action extends ActionView implements ActionOrder.End {
    /// What a start or promotion has to wait for.
    public enum Prerequisite {
        NOTHING,
        QUORUM,
        FENCING
    }

    /// The priority of steps that the controller begins even in an aborted transition.
    public static final int DESPITE_ABORT = 1_000_000;

    /// Above this number of later actions, the relations to them are indexed.
    private static final int INDEX_THRESHOLD = 16;

    /// The draft's change counter, which all its actions share. Advancing it invalidates the results that were cached for
    /// the draft. These depend on an action's node and task, and on whether it is required, runnable or migratable.
    private final Revision revision;

    private final Map<String, String> meta = new LinkedHashMap<>();
    private final List<Relation> before = new ArrayList<>();
    private final List<Relation> after = new ArrayList<>();
    private final List<Relation> beforeView = Collections.unmodifiableList(before);
    private final List<Relation> afterView = Collections.unmodifiableList(after);

    /// An index of `after` by the later action; null until there are more than [#INDEX_THRESHOLD] relations.
    private @Nullable Map<Action, List<Relation>> afterByAction;

    private TaskName task;
    private @Nullable TaskName cancelledTask;
    private @Nullable Node node;
    private @Nullable ActionReason reason;
    private @Nullable Action culprit;
    private @Nullable Map<String, String> ownParameters;
    private boolean required;
    private boolean runnable = true;
    private boolean pseudo;
    private boolean migratable;
    private boolean shown;
    private boolean mayRunOnDc;
    private boolean rescheduled;
    private boolean abortsMigration;
    private boolean cleansUp;
    private Prerequisite prerequisite = Prerequisite.NOTHING;
    private int priority;
    private int minimumRunnable;
    private int runnableFirsts;

    Action(
            Revision revision,
            int id,
            String key,
            TaskName task,
            long intervalMillis,
            @Nullable Resource resource,
            @Nullable Node node) {
        super(id, key, intervalMillis, Optional.ofNullable(resource));
        this.revision = revision;
        this.task = task;
        this.node = node;
    }

    @Override
    public TaskName task() {
        return task;
    }

    /// If this is a cancellation, returns the task of the recurring operation that it ends.
    public Optional<TaskName> cancelledTask() {
        return Optional.ofNullable(cancelledTask);
    }

    public boolean belongsTo(Resource candidate) {
        return resource().orElse(null) == candidate;
    }

    @Override
    public Optional<Node> node() {
        return Optional.ofNullable(node);
    }

    public boolean isOn(Node candidate) {
        return node == candidate;
    }

    @Override
    public boolean isRequired() {
        return required;
    }

    public boolean isRunnable() {
        return runnable;
    }

    @Override
    public boolean isPseudo() {
        return pseudo;
    }

    /// Whether the action is part of a live migration, or lets dependent resources migrate live.
    public boolean isMigratable() {
        return migratable;
    }

    /// Whether the action is in the graph even if it is optional.
    public boolean isShown() {
        return shown;
    }

    /// Whether the DC can execute the action itself, so that the action's node needn't be online.
    public boolean mayRunOnDc() {
        return mayRunOnDc;
    }

    /// Whether a recurring operation has to be scheduled again although it exists.
    public boolean isRescheduled() {
        return rescheduled;
    }

    /// Whether this stop aborts what remains of a migration: it removes a leftover from a node where the resource no longer
    /// runs. Unlike other stops, it doesn't make the resource's start required.
    public boolean abortsMigration() {
        return abortsMigration;
    }

    /// Whether this stop is known to interrupt nothing, so that it doesn't wait for the resource's dependants. That is true
    /// of some of the stops that remove a migration's leftover ([#abortsMigration]).
    public boolean cleansUp() {
        return cleansUp;
    }

    public Prerequisite prerequisite() {
        return prerequisite;
    }

    /// Returns why the action is required or can't run, as the summary of the plan shows it.
    public Optional<ActionReason> reason() {
        return Optional.ofNullable(reason);
    }

    /// Returns the action of another resource that [#reason] refers to, if any.
    public Optional<Action> culprit() {
        return Optional.ofNullable(culprit);
    }

    /// Returns the priority of the action's step in the graph. A step of priority 1,000,000 begins even in an aborted
    /// transition.
    public int priority() {
        return priority;
    }

    /// Returns how many of the earlier actions with [OrderFlag#GATE_COUNT] must be runnable for this one to run. That flag
    /// marks a group of orders of which only some must be met, as with `clone-min`.
    public int minimumRunnable() {
        return minimumRunnable;
    }

    /// Returns how many of the earlier actions with [OrderFlag#GATE_COUNT] have been found runnable so far.
    public int runnableFirsts() {
        return runnableFirsts;
    }

    @Override
    public Map<String, String> meta() {
        return Collections.unmodifiableMap(meta);
    }

    /// Returns the parameters that are set on the operation itself. The map is empty until the action has a node.
    public Map<String, String> ownParameters() {
        return ownParameters == null ? Map.of() : ownParameters;
    }

    /// Returns the relations to earlier actions, oldest first. (Pacemaker goes through its lists from the end.)
    public List<Relation> before() {
        return beforeView;
    }

    /// Returns the relations to later actions, oldest first.
    public List<Relation> after() {
        return afterView;
    }

    // The following methods change the action while the plan is built and settled.

    /// Assigns a node to an action that has none yet.
    public void assignNode(Node newNode) {
        if (node != null)
            throw new IllegalStateException(
                    this + " is on " + node + " already, not on " + newNode);
        node = newNode;
        revision.advance();
    }

    public void require() {
        if (!required) revision.advance();
        required = true;
    }

    public void makeOptional() {
        if (required) revision.advance();
        required = false;
    }

    public void setRunnable(boolean isRunnable) {
        if (runnable != isRunnable) revision.advance();
        runnable = isRunnable;
    }

    public void setPseudo(boolean isPseudo) {
        pseudo = isPseudo;
    }

    public void setMigratable(boolean isMigratable) {
        if (migratable != isMigratable) revision.advance();
        migratable = isMigratable;
    }

    public void show() {
        shown = true;
    }

    public void allowOnDc() {
        mayRunOnDc = true;
    }

    public void reschedule() {
        rescheduled = true;
    }

    public void markAsAbortingMigration() {
        abortsMigration = true;
    }

    public void markAsCleanUp() {
        cleansUp = true;
    }

    public void turnIntoCancellation(TaskName taskName) {
        cancelledTask = taskName;
        task = Task.CANCEL;
        revision.advance();
    }

    public void setPrerequisite(Prerequisite newPrerequisite) {
        prerequisite = newPrerequisite;
    }

    public void setPriority(int newPriority) {
        priority = newPriority;
    }

    public void setMinimumRunnable(int minimum) {
        minimumRunnable = minimum;
    }

    public void setRunnableFirsts(int count) {
        runnableFirsts = count;
    }

    /// Sets the reason, replacing any earlier one.
    public void setReason(ActionReason newReason) {
        reason = newReason;
        culprit = null;
    }

    /// Sets the reason, unless there is one already.
    public void suggestReason(ActionReason newReason) {
        if (reason == null) reason = newReason;
    }

    /// Sets another action as the reason, unless there is a reason already.
    ///
    /// @param because the action of another resource that the reason names
    public void suggestReason(ActionReason.Effect effect, Action because) {
        if (reason != null) return;
        reason = new ActionReason.Passed(effect, because.resource(), because.task());
        culprit = because;
    }

    public void forgetReason() {
        reason = null;
        culprit = null;
    }

    public void setMeta(String name, String value) {
        meta.put(name, value);
    }

    /// Whether [#setOwnParameters] has been called.
    public boolean knowsOwnParameters() {
        return ownParameters != null;
    }

    public void setOwnParameters(Map<String, String> parameters) {
        ownParameters = parameters;
    }

    void addBefore(Relation relation) {
        before.add(relation);
    }

    void addAfter(Relation relation) {
        after.add(relation);
        if (afterByAction != null) index(relation, afterByAction);
        else if (after.size() > INDEX_THRESHOLD) afterByAction = indexed(after);
    }

    /// Whether a relation with one of the flags already puts this action before `other`. The look-up is indexed, because the
    /// action of a storage clone may come before thousands of others.
    boolean isBefore(Action other, OrderFlags flags) {
        var known = afterByAction == null ? after : afterByAction.getOrDefault(other, List.of());
        for (Relation relation : known) {
            if (relation.other() == other && relation.flags().hasAny(flags)) return true;
        }
        return false;
    }

    private static Map<Action, List<Relation>> indexed(List<Relation> relations) {
        var index = new HashMap<Action, List<Relation>>();
        for (Relation relation : relations) index(relation, index);
        return index;
    }

    private static void index(Relation relation, Map<Action, List<Relation>> index) {
        index.computeIfAbsent(relation.other(), _ -> new ArrayList<>(1)).add(relation);
    }

    /// Sorts the relations to earlier actions by action id, and merges those that lead to the same action.
    public void mergeInputs() {
        if (before.size() < 2) return;
        // The sort is stable, so the newest of several relations with an action absorbs the others.
        Collections.reverse(before);
        before.sort(Comparator.comparingInt((Relation relation) -> relation.other().id()));
        var merged = new ArrayList<Relation>(before.size());
        for (Relation relation : before) {
            if (!merged.isEmpty() && merged.getLast().other() == relation.other())
                merged.getLast().absorb(relation);
            else merged.add(relation);
        }
        before.clear();
        before.addAll(merged);
    }
}
