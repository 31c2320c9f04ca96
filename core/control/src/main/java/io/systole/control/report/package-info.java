/// What the hosts and their daemons report beside the CIB: checks, load, fencing history and failed tasks. Values only.
@NullMarked
package io.systole.control.report;

import org.jspecify.annotations.NullMarked;
