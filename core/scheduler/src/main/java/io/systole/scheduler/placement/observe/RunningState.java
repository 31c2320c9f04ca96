package io.systole.scheduler.placement.observe;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;

/// Says whether none, some or all of a resource's primitives are running, for the status display.
enum RunningState {
    NONE,
    PART,
    FULL;

    boolean isFull() {
        return this == FULL;
    }

    boolean isAny() {
        return this != NONE;
    }

    static RunningState of(Situation situation, Resource resource) {
        if (resource instanceof Primitive primitive) return ofPrimitive(situation, primitive);
        boolean any = false;
        boolean all = true;
        for (Resource child : resource.children()) {
            var running = of(situation, child);
            any |= running.isAny();
            all &= running.isFull();
        }
        if (all) return FULL;
        return any ? PART : NONE;
    }

    /// An offline node runs nothing, unless it is still to be fenced, or has left an unmanaged resource running.
    private static RunningState ofPrimitive(Situation situation, Primitive primitive) {
        var activity = situation.of(primitive);
        for (Node node : activity.active()) {
            var condition = situation.of(node);
            if (condition.unclean() || condition.online() || !activity.managed()) return FULL;
        }
        return NONE;
    }
}
