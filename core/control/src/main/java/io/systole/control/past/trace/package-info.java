/// Follows each resource through a series of CIBs: its operations, the hosts on which it may run, and its downtimes.
@NullMarked
package io.systole.control.past.trace;

import org.jspecify.annotations.NullMarked;
