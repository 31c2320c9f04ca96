package io.systole.scheduler.actions.plan;

/// An edge between two [Action]s of a draft, seen from one of them: `other` comes before or after that action. An [ActionOrder]
/// may name only a resource and a task, whereas a relation links existing actions.
public final class Relation {
    private final Action other;
    private OrderFlags flags;
    private boolean taken;

    Relation(Action other, OrderFlags flags) {
        this.other = other;
        this.flags = flags;
    }

    public Action other() {
        return other;
    }

    public OrderFlags flags() {
        return flags;
    }

    public boolean has(OrderFlag flag) {
        return flags.has(flag);
    }

    /// A relation without flags has no effect.
    public boolean isDisabled() {
        return flags.isEmpty();
    }

    public void disable() {
        flags = OrderFlags.NONE;
    }

    public void replace(OrderFlag old, OrderFlag by) {
        flags = flags.without(old).with(by);
    }

    /// Whether the transition graph contains this edge. The stage `ordering` decides that, by [#take] and [#waive].
    public boolean isTaken() {
        return taken;
    }

    public void take() {
        taken = true;
    }

    /// Reverts [#take], so that the action doesn't wait for the other one.
    public void waive() {
        taken = false;
    }

    /// Merges another relation between the same two actions into this one.
    void absorb(Relation duplicate) {
        flags = flags.with(duplicate.flags);
        taken |= duplicate.taken;
    }
}
