package io.systole.scheduler.facts.constraint;

import io.systole.scheduler.facts.inventory.Primitive;

/// The immediate effect of a missing ticket on a primitive.
public sealed interface TicketEffect {
    Primitive resource();

    String ticket();

    /// The resource must not run anywhere.
    record Ban(Primitive resource, String ticket) implements TicketEffect {}

    /// The resource stays as it is, and nothing may be done to it.
    record Freeze(Primitive resource, String ticket) implements TicketEffect {}
}
