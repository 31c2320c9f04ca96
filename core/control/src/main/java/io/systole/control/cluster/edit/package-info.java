/// Reads and changes the CIB without running the scheduler: settings, drains, location rules and constraints.
@NullMarked
package io.systole.control.cluster.edit;

import org.jspecify.annotations.NullMarked;
