/// Changes of the CIB that take several steps, or depend on what the scheduler decides: maintenance runs, restarts and checks.
///
/// Their state is in the CIB, so any process can continue them. [io.systole.control.workflow.PendingChanges] returns the next change.
@NullMarked
package io.systole.control.workflow;

import org.jspecify.annotations.NullMarked;
