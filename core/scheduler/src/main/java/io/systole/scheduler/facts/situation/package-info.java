/// The state that the scheduler derives from the CIB's status: nodes, quorum, where resources are active, roles, failures,
/// unfinished operations, and remains of migrations.
///
/// Demands, such as fencing or a stop for recovery, are values with a reason. The package `status` builds all of these.
@NullMarked
package io.systole.scheduler.facts.situation;

import org.jspecify.annotations.NullMarked;
