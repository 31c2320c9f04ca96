/// Prechecks and supervises the live migrations of a host: makes busy guests converge, aborts a migration that delays a fencing
/// or a recovery, and reports what the resource agents don't.
@NullMarked
package io.systole.control.guest.migration;

import org.jspecify.annotations.NullMarked;
