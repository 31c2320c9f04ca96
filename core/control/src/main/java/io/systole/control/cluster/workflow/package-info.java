/// Changes of the CIB that take several steps or depend on the scheduler's decision: maintenance runs, restarts, service checks.
///
/// Their state is in the CIB, so any process can continue them. [io.systole.control.cluster.workflow.PendingChanges] returns the next
/// change.
@NullMarked
package io.systole.control.cluster.workflow;

import org.jspecify.annotations.NullMarked;
