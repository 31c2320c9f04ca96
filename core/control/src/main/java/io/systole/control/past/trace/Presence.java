package io.systole.control.past.trace;

/// What a host has of a resource, as far as the operations so far have shown.
public enum Presence {
    /// The resource was last seen running there. The source of a migration stays so until the result is known.
    RUNNING,
    /// The host is the target of a migration whose result is not known.
    POSSIBLE,
    /// As [#POSSIBLE], and a probe has found a domain there: the guest, or a paused copy.
    FOUND,
    /// The resource has left, or has not arrived. A stop there interrupts nothing.
    LEFTOVER,
    /// A leftover that a probe has found on the target.
    INCOMPLETE_COPY;

    boolean mayRun() {
        return this == RUNNING || isUnconfirmed();
    }

    boolean isUnconfirmed() {
        return this == POSSIBLE || this == FOUND;
    }

    /// Returns what this is if the resource is known to be elsewhere.
    Presence asLeftover() {
        return this == FOUND || this == INCOMPLETE_COPY ? INCOMPLETE_COPY : LEFTOVER;
    }
}
