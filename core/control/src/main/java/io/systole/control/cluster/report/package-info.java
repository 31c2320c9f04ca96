/// Value types for what the hosts and their daemons report outside the CIB: prechecks, load, fencing history and failed tasks.
@NullMarked
package io.systole.control.cluster.report;

import org.jspecify.annotations.NullMarked;
