package io.systole.model;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A scheduling policy: a name, and the [Behavior]s in which it differs from Pacemaker's scheduler.
///
/// Policies are compared by identity. Code that plans calls [#has] instead.
public final class Policy {
    /// Decides by the rules of Pacemaker's own scheduler.
    public static final Policy PACEMAKER = new Policy("pacemaker", EnumSet.noneOf(Behavior.class));

    /// Like Pacemaker, but does not interrupt a running VM if that can be avoided.
    public static final Policy CONTINUITY = new Policy("continuity", EnumSet.allOf(Behavior.class));

    private final String name;
    private final Set<Behavior> behaviors;

    private Policy(String name, Set<Behavior> behaviors) {
        this.name = name;
        this.behaviors = behaviors;
    }

    /// Returns the policies that users can choose.
    public static List<Policy> values() {
        return List.of(PACEMAKER, CONTINUITY);
    }

    public static Optional<Policy> named(String name) {
        return values().stream().filter(it -> it.name.equals(name)).findFirst();
    }

    public boolean has(Behavior behavior) {
        return behaviors.contains(behavior);
    }

    /// Returns this policy without one behavior, for tests that show why the behavior is needed.
    public Policy without(Behavior behavior) {
        var rest = EnumSet.copyOf(behaviors);
        rest.remove(behavior);
        return new Policy(name + " without " + behavior, rest);
    }

    /// Returns the name used in options and in JSON.
    @Override
    public String toString() {
        return name;
    }
}
