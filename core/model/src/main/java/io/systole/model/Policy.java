package io.systole.model;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// How the scheduler decides: a name, and the [Behavior]s in which it differs from Pacemaker's scheduler.
///
/// Policies are compared by identity. Code that plans asks [#has] instead.
public final class Policy {
    /// By the rules of Pacemaker's own scheduler.
    public static final Policy PACEMAKER = new Policy("pacemaker", EnumSet.noneOf(Behavior.class));

    /// Like Pacemaker, but does not interrupt a running virtual machine if that can be avoided.
    public static final Policy CONTINUITY = new Policy("continuity", EnumSet.allOf(Behavior.class));

    private final String name;
    private final Set<Behavior> behaviors;

    private Policy(String name, Set<Behavior> behaviors) {
        this.name = name;
        this.behaviors = behaviors;
    }

    /// The policies that users can choose.
    public static List<Policy> values() {
        return List.of(PACEMAKER, CONTINUITY);
    }

    public static Optional<Policy> named(String name) {
        return values().stream().filter(it -> it.name.equals(name)).findFirst();
    }

    public boolean has(Behavior behavior) {
        return behaviors.contains(behavior);
    }

    /// For tests that show what a behavior is needed for.
    public Policy without(Behavior behavior) {
        var rest = EnumSet.copyOf(behaviors);
        rest.remove(behavior);
        return new Policy(name + " without " + behavior, rest);
    }

    /// The name in options and in JSON.
    @Override
    public String toString() {
        return name;
    }
}
