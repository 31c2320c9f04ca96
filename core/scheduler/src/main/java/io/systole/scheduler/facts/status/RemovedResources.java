package io.systole.scheduler.facts.status;

import io.systole.cib.status.ResourceHistory;
import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.ScoreChange;

/// Adds the resources that have a history on a node but are no longer configured (orphans). They are stopped, or left alone if
/// `stop-orphan-resources` is false.
record RemovedResources(SituationBuilder builder) {

    Primitive add(ResourceHistory history) {
        var resource = builder.inventoryBuilder.addRemoved(history);
        var activity = builder.of(resource);
        activity.removedWithLauncher = history.attribute("container").isPresent();
        // The node of a removed connection is shut down. Until its state has been read it is
        // unclean, like any node under `startup-fencing`.
        resource.remoteNode()
                .map(builder::of)
                .ifPresent(node -> {
                    var options = builder.inventoryBuilder.options();
                    if (options.fencingEnabled()) node.unclean = options.startupFencing();
                    node.shuttingDown = true;
                });
        if (builder.inventoryBuilder.options().stopRemoved()) {
            builder.scoreChanges.add(
                    new ScoreChange.AddEverywhere(resource, Score.MINUS_INFINITY, "removed"));
        } else {
            activity.managed = false;
        }
        return resource;
    }
}
