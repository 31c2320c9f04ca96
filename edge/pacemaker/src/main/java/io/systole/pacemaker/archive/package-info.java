/// Saves the scheduler's input CIBs as Pacemaker's own scheduler does, so that `crm_simulate`, `crm history` and bug reports find
/// them.
@NullMarked
package io.systole.pacemaker.archive;

import org.jspecify.annotations.NullMarked;
