/// The current state: nodes, quorum, where resources are active, roles, failures, unfinished operations, and remains of
/// migrations.
///
/// Demands, such as fencing or a stop for recovery, are values with a reason. The package `status` makes all of it.
@NullMarked
package io.systole.scheduler.situation;

import org.jspecify.annotations.NullMarked;
