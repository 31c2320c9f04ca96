package io.systole.scheduler.placement.decision;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;

/// A move that the scheduler leaves out, because only a preference calls for it and it would interrupt a service.
///
/// @param leader the resource that would move, and take its colocated resources along
/// @param spared the service that the move would stop: the leader, a service that runs with the leader, or one that the leader
///     would drive off the target
public record SkippedMove(Primitive leader, Node target, Primitive spared) {}
