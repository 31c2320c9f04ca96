package io.systole.scheduler.placement.decision;

import io.systole.model.Role;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.List;
import java.util.Map;

/// The result of a search for room: where resources go, who gives way, and in which order they move.
///
/// @param displaced those whose interruption it accepts
/// @param roles of instances that the moves place
public record Arrangement(
        List<DirectedMove> moves,
        List<Holds.Ban> bans,
        List<Primitive> displaced,
        Map<Primitive, Role> roles,
        Map<Primitive, Stages> stages) {
    public static final Arrangement NONE =
            new Arrangement(List.of(), List.of(), List.of(), Map.of(), Map.of());

    /// The arrivals on a node come in stages. Each waits for the stage before, and for some departures.
    ///
    /// @param departure the first stage on the resource's present node that waits for it to leave
    /// @param arrival   its stage on its new node
    public record Stages(int departure, int arrival) {
        public static final Stages FIRST = new Stages(0, 0);
    }
}
