package io.systole.scheduler.placement;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;

/// A move that the scheduler leaves out, because only a preference calls for it and it would interrupt a service.
///
/// @param leader the resource whose move would take the others along
/// @param spared the service that would be stopped: the leader, one that runs with it, or one that it would drive away
public record SkippedMove(Primitive leader, Node target, Primitive spared) {}
