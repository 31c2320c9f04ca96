package io.systole.scheduler.actions.operation;

import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.Necessity;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;

/// Plans the starts, stops and role changes of all resources, and the milestones (pseudo-actions such as "running") of groups,
/// clones and bundles.
public final class OperationPlanner {
    private OperationPlanner() {}

    /// Plans all resources in the order of their placement. Monitors are planned with each primitive, and notifications
    /// with a clone's milestones, so that the actions are numbered as in Pacemaker.
    public static void plan(Planning planning) {
        for (Resource resource : planning.assignment().topLevel()) plan(planning, resource);
    }

    static void plan(Planning planning, Resource resource) {
        switch (resource) {
            case Primitive primitive -> PrimitiveOperations.plan(planning, primitive);
            case Group group -> planGroup(planning, group);
            case Clone clone -> CloneOperations.plan(planning, clone);
            case Bundle bundle -> planBundle(planning, bundle);
        }
    }

    private static void planGroup(Planning planning, Group group) {
        for (Primitive member : group.members()) PrimitiveOperations.plan(planning, member);
        milestones(planning, group, Task.START, Task.RUNNING, Task.STOP, Task.STOPPED);
        if (group.options().promotable()) {
            milestones(planning, group, Task.DEMOTE, Task.DEMOTED, Task.PROMOTE, Task.PROMOTED);
        }
    }

    private static void planBundle(Planning planning, Bundle bundle) {
        for (Bundle.Replica replica : bundle.replicas()) {
            replica.address().ifPresent(address -> PrimitiveOperations.plan(planning, address));
            PrimitiveOperations.plan(planning, replica.container());
            replica.connection()
                    .ifPresent(connection -> PrimitiveOperations.plan(planning, connection));
        }
        CloneOperations.milestones(
                planning,
                bundle,
                bundle.replicas().stream().map(replica -> (Resource) replica.container()).toList());
        bundle.inner().ifPresent(inner -> CloneOperations.plan(planning, inner));
        if (bundle.isPromotable()) {
            CloneOperations.milestonePair(
                    planning.draft(), bundle, Task.PROMOTE, /* required= */ false);
            CloneOperations.milestonePair(
                    planning.draft(), bundle, Task.DEMOTE, /* required= */ false);
        }
    }

    private static void milestones(Planning planning, Resource collective, TaskName... tasks) {
        for (TaskName task : tasks)
            planning.draft().milestone(collective, task, Necessity.OPTIONAL);
    }
}
