package io.systole.scheduler.placement.decision;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.Utilization;

/// One line of the utilization report: a node's capacity before or after placement, or the share that a resource takes.
public sealed interface UtilizationLine {
    record Original(Node node, Utilization capacity) implements UtilizationLine {}

    record Taken(Resource resource, Node node, Utilization need) implements UtilizationLine {}

    record Remaining(Node node, Utilization capacity) implements UtilizationLine {}
}
