package io.systole.scheduler.result.explain;

import io.systole.model.Behavior;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.ActionReason;
import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.MultipleActive;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.result.explain.ResourceChange.Verb;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Builds the [Summary] of a plan: the nodes that are fenced or shut down, and for each resource the one verb that describes what
/// happens to it.
///
/// The choice of verbs and of their reasons mirrors the transition summary of Pacemaker's `crm_simulate`.
final class Summarizer {
    private final Situation situation;
    private final Assignment assignment;
    private final ActionPlan plan;
    private final List<NodeChange> nodes = new ArrayList<>();
    private final List<ResourceChange> changes = new ArrayList<>();

    Summarizer(Situation situation, Assignment assignment, ActionPlan plan) {
        this.situation = situation;
        this.assignment = assignment;
        this.plan = plan;
    }

    Summary summarize() {
        for (PlannedAction action : plan.actions().reversed()) {
            if (action.resource().isEmpty() && action.isRequired())
                nodeChange(action).ifPresent(nodes::add);
        }
        for (Resource resource : assignment.topLevel()) visit(resource);
        return new Summary(nodes, changes);
    }

    private static Optional<NodeChange> nodeChange(PlannedAction action) {
        if (action.node().isEmpty()) return Optional.empty();
        Node node = action.node().get();
        if (action.is(Task.SHUTDOWN)) return Optional.of(new NodeChange.Shutdown(node.name()));
        if (!action.is(Task.FENCE)) return Optional.empty();
        var launcher =
                node.isGuest() ? node.launcher().map(Resource::id) : Optional.<String>empty();
        String fenceAction = action.meta().getOrDefault("stonith_action", "");
        return action.reason()
                .map(reason ->
                        new NodeChange.Fence(fenceAction, node.name(), launcher, reason.words()));
    }

    private void visit(Resource resource) {
        switch (resource) {
            case Primitive primitive -> summarizePrimitive(primitive);
            case Group group -> group.children().forEach(this::visit);
            case Clone clone -> DisplayOrder.of(clone, situation, assignment).forEach(this::visit);
            case Bundle bundle -> {
                for (var replica : bundle.replicas()) {
                    replica.address().ifPresent(this::summarizePrimitive);
                    summarizePrimitive(replica.container());
                    replica.connection().ifPresent(this::summarizePrimitive);
                    replica.instance().ifPresent(this::visit);
                }
            }
        }
    }

    private void summarizePrimitive(Primitive resource) {
        var current = currentNode(resource);
        if (resource.isRemoved() && current.isEmpty()) return;
        // A withheld clone instance may not run on its node, because an instance that it needs is
        // missing.
        var assigned =
                plan.withheld().contains(resource)
                        ? Optional.<Node>empty()
                        : assignment.node(resource);
        if (!assignment.isManaged(resource) || (current.isEmpty() && assigned.isEmpty())) return;
        new VerbChoice(resource, current, assigned).summarize();
    }

    /// Returns the current node, ignoring a half-done migration that the plan doesn't resume.
    private Optional<Node> currentNode(Primitive resource) {
        if (!situation.of(resource).isActive()) return Optional.empty();
        boolean resumed = plan.moveOf(resource) instanceof MoveKind.Live;
        return resumed
                ? situation.currentNode(resource)
                : situation.currentNodeIgnoringMigration(resource);
    }

    /// Chooses the verb for one resource, from its current node, its assigned node, and the actions that take it there. The
    /// first case that applies wins. In each call of [#add], the last two arguments are the action that decides whether the
    /// change is blocked, and the action whose reason is shown.
    private final class VerbChoice {
        private final Primitive resource;
        private final Optional<Node> current;
        private final Optional<Node> assigned;
        private final Role role;
        private final Role nextRole;
        private final Optional<PlannedAction> start;
        private final Optional<PlannedAction> stop;
        private final Optional<PlannedAction> promote;
        private final Optional<PlannedAction> demote;
        private final boolean moves;

        VerbChoice(Primitive resource, Optional<Node> current, Optional<Node> assigned) {
            this.resource = resource;
            this.current = current;
            this.assigned = assigned;
            this.role = currentRole();
            this.nextRole = nextRole();
            this.start = plan.oldest(resource, Task.START, assigned);
            this.stop = stop();
            this.promote = plan.oldest(resource, Task.PROMOTE, assigned);
            this.demote = plan.oldest(resource, Task.DEMOTE, assigned);
            this.moves =
                    current.isPresent() && assigned.isPresent() && current.get() != assigned.get();
        }

        private Role currentRole() {
            Role known = assignment.currentRole(resource);
            return current.isPresent() && known == Role.STOPPED ? Role.STARTED : known;
        }

        private Role nextRole() {
            Role next = assignment.nextRole(resource);
            if (next != Role.UNKNOWN) return next;
            return assigned.isPresent() ? Role.STARTED : Role.STOPPED;
        }

        /// Returns the stop to report: the one on the current node if the resource can start again, otherwise any. With
        /// `multiple-active=stop_unexpected` the current node may have no stop, so another node's is used.
        private Optional<PlannedAction> stop() {
            boolean startable = start.isPresent() && plan.isRunnable(start.get());
            var there = plan.oldest(resource, Task.STOP, startable ? current : Optional.empty());
            boolean anyWillDo =
                    situation.of(resource).active().size() > 1
                            && resource.options().multipleActive()
                                    == MultipleActive.STOP_UNEXPECTED;
            return anyWillDo
                    ? there.or(() -> plan.oldest(resource, Task.STOP, Optional.empty()))
                    : there;
        }

        void summarize() {
            if (role == nextRole) summarizeSameRole();
            else summarizeNewRole();
        }

        /// Chooses the verb for a resource that is meant to have the same role after the plan as before.
        private void summarizeSameRole() {
            if (assigned.isEmpty()) return;
            var arrive = plan.oldest(resource, Task.MIGRATE_FROM, assigned);
            boolean failed = situation.of(resource).failed();
            if (arrive.isPresent() && plan.isRunnable(arrive.get()) && current.isPresent()) {
                add(Verb.MIGRATE, current, assigned, endOfMove(arrive), start);
            } else if (plan.reloading().contains(resource)) {
                add(Verb.RELOAD, current, assigned, start, start);
            } else if (start.isEmpty() || start.get().isOptional()) {
                // The resource keeps running. At most it is demoted and promoted again.
                if (isRequired(demote) && isRequired(promote)) {
                    add(Verb.REPROMOTE, current, assigned, promote, demote);
                }
            } else if (!plan.isRunnable(start.get())) {
                // The resource should restart or move, but can't start, so it only stops.
                add(
                        Verb.STOP,
                        current,
                        Optional.empty(),
                        stop,
                        stop.filter(Summarizer::hasReason).or(() -> start));
            } else if (moves) {
                add(failed ? Verb.RECOVER : Verb.MOVE, current, assigned, stop, stop);
            } else if (failed) {
                add(Verb.RECOVER, current, Optional.empty(), stop, stop);
            } else {
                add(Verb.RESTART, current, assigned, start, start);
            }
        }

        /// Returns the action that ends a migration. That is the start, which other actions wait for; if the policy migrates in
        /// parallel, it is the arrival (`migrate_from`).
        private Optional<PlannedAction> endOfMove(Optional<PlannedAction> arrive) {
            return situation.follows(Behavior.MIGRATE_IN_PARALLEL) ? arrive : start;
        }

        private void summarizeNewRole() {
            boolean mustStop =
                    nextRole == Role.STOPPED
                            || (start.isPresent() && !plan.isRunnable(start.get()));
            var activity = situation.of(resource);
            if (stop.isPresent() && mustStop) {
                activity.active().forEach(this::summarizeStop);
            } else if (stop.isPresent() && activity.failed() && activity.stopToRecover()) {
                add(Verb.RECOVER, current, assigned, stop, start.or(() -> stop));
            } else if (moves) {
                add(Verb.MOVE, current, assigned, stop, stop);
            } else if (plan.reloading().contains(resource)) {
                add(Verb.RELOAD, current, assigned, start, start);
            } else if (isRequired(stop)) {
                add(Verb.RESTART, current, assigned, start, start);
            } else if (role == Role.PROMOTED) {
                add(Verb.DEMOTE, current, assigned, demote, demote);
            } else if (nextRole == Role.PROMOTED) {
                add(Verb.PROMOTE, current, assigned, promote, promote);
            } else if (role == Role.STOPPED && nextRole.above(Role.STOPPED)) {
                add(Verb.START, current, assigned, start, start);
            }
        }

        /// Adds the stop on one node. A stop without a reason of its own shows the reason of the start.
        private void summarizeStop(Node node) {
            var there = plan.oldest(resource, Task.STOP, Optional.of(node));
            var reasonSource = there.filter(Summarizer::hasReason).or(() -> start).or(() -> there);
            add(Verb.STOP, Optional.of(node), Optional.empty(), there, reasonSource);
        }

        /// Adds a line to the summary.
        ///
        /// @param decisive the change counts as blocked if this action can't run
        /// @param reasonSource the action whose reason is shown
        private void add(
                Verb verb,
                Optional<Node> from,
                Optional<Node> to,
                Optional<PlannedAction> decisive,
                Optional<PlannedAction> reasonSource) {
            changes.add(
                    new ResourceChange(
                            verb,
                            resource.id(),
                            from.map(Node::name),
                            to.map(Node::name),
                            role,
                            nextRole,
                            reasonSource.flatMap(PlannedAction::reason).map(ActionReason::words),
                            /* blocked= */ decisive.isPresent()
                                    && !plan.isRunnable(decisive.get())));
        }
    }

    private static boolean isRequired(Optional<PlannedAction> action) {
        return action.isPresent() && action.get().isRequired();
    }

    private static boolean hasReason(PlannedAction action) {
        return action.reason().isPresent();
    }
}
