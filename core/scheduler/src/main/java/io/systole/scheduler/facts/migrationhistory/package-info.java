/// Live migrations as recorded in the histories of all nodes: how far each one got, which nodes must be probed, and what
/// their answers mean. The monitors that look for a VM after a migration or a changed parameter belong to this evidence.
///
/// Reads the inventory and the recorded entries. `scheduler.situation` decides what follows for nodes and roles.
@NullMarked
package io.systole.scheduler.facts.migrationhistory;

import org.jspecify.annotations.NullMarked;
