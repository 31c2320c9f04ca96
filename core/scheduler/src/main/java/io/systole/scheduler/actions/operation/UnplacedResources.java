package io.systole.scheduler.actions.operation;

import io.systole.model.Role;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.inventory.Primitive;

/// Adjusts the actions already planned for resources that were assigned no node: their stops become required, and their starts
/// and monitors can't run.
public final class UnplacedResources {
    private UnplacedResources() {}

    public static void withdrawActions(Planning planning) {
        var assignment = planning.assignment();
        for (Primitive primitive : planning.situation().primitives()) {
            if (assignment.nextRole(primitive) == Role.STOPPED
                    && assignment.node(primitive).isEmpty()) {
                planning.draft().withdraw(primitive);
            }
        }
    }
}
