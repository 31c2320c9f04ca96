package io.systole.scheduler.actions.plan;

/// The effects that an order between two actions can have. An order may have several flags.
///
/// Below, `first` is the earlier action of the order, and `then` the later one.
///
/// A moving resource gets a stop and a start even if it migrates live. They are then *part of a live migration*
/// ([Action#isMigratable]), and the start is only a pseudo-action. If an order takes that status away, the resource is
/// restarted instead. An action that *appears in the graph* is written there even if it is optional.
public enum OrderFlag {
    /// `first` comes before `then`, if both happen.
    PLAIN,
    /// Like [#PLAIN], but `then` waits even for a `first` that is required and can't run.
    SERIAL,
    /// If `first` is required, so is `then`, unless `first` is part of a live migration.
    PULLS_THEN,
    /// Like [#PULLS_THEN], but only on the node of `first`.
    PULLS_THEN_ON_NODE,
    /// If `then` is required and is not part of a live migration, `first` can't be part of a live migration either.
    PULLS_FIRST,
    /// The resource of `first` leaves its node, live or not, before the resource of `then` stops. No effect while both migrate
    /// live. If `first` is blocked, the resource of `then` can't stop, but can migrate live.
    LEAVES_FIRST,
    /// The order is dropped if `first` would have to wait for `then`.
    YIELDS,
    /// While the resource of `then` is promoted, acts like [#PULLS_FIRST], and a required `then` makes `first` required.
    PULLS_PROMOTED,
    /// Links the stop and start of a restart: the stop is required if the start is required, or if the start can't run.
    RESTART_PAIR,
    /// If `first` can't run, `then` can't either.
    GATE,
    /// `then` can run if enough of its `first` actions can.
    GATE_COUNT,
    /// Links the steps of a live migration: if `then` can't be done live, `first` can't run.
    MIGRATION_CHAIN,
    /// If `first` can't run, `then` is no longer part of a live migration, and no longer a pseudo-action.
    FALLBACK_REAL,
    /// If `first` can't run, `then` is required but can't run, whether its resource is active or not.
    ONE_WAY,
    /// If `then` is required, `first` becomes optional.
    CANCELS_FIRST,
    /// Like [#GATE], unless the resource of `first` is active.
    REMOTE_PROBE_GATE,
    /// If `then` is required, `first` appears in the graph.
    SHOWS_FIRST,
    /// If `first` is required and can run, `then` appears in the graph.
    SHOWS_THEN,
    /// The order applies only if both actions are on the same node.
    SAME_NODE,
    /// The order applies on the node to which the resource goes, where capacity must be freed first.
    SAME_NODE_OR_TARGET,
    /// The order applies only if `first` is required and on the same node.
    REQUIRED_SAME_NODE,
    /// The order applies only while `first` is not part of a live migration.
    FIRST_NOT_MIGRATING,
    /// Marks an order that the scheduler has added itself. Without this flag, an order between an action on a guest node and an
    /// action of that node's VM is dropped.
    CLUSTER_MADE
}
