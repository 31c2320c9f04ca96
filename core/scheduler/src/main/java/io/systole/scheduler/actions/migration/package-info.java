/// Decides whether a resource can migrate live, and plans the migration: migrate_to, migrate_from, stop, pseudo-start.
///
/// The decision is made once, from the situation and the assignment. Orders can still prevent a live migration later;
/// `ordering` handles that, and applies other resources' orders to the migration.
@NullMarked
package io.systole.scheduler.actions.migration;

import org.jspecify.annotations.NullMarked;
