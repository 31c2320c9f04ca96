/// The context that all action-planning stages share, and their requests for fencing and unfencing.
@NullMarked
package io.systole.scheduler.actions.planning;

import org.jspecify.annotations.NullMarked;
