package io.systole.model;

import java.util.Optional;

/// How the scheduler decides.
public enum Policy {
    /// By the rules of Pacemaker's own scheduler.
    PACEMAKER("pacemaker"),
    /// Like Pacemaker, but does not interrupt a running virtual machine if that can be avoided.
    CONTINUITY("continuity");

    private final String word;

    Policy(String word) {
        this.word = word;
    }

    public static Optional<Policy> named(String word) {
        for (Policy policy : values()) if (policy.word.equals(word)) return Optional.of(policy);
        return Optional.empty();
    }

    /// `continuity` has every behavior, `pacemaker` has none.
    public boolean has(Behavior behavior) {
        return this == CONTINUITY;
    }

    @Override
    public String toString() {
        return word;
    }
}
