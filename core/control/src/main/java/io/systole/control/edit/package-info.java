/// Reads and changes the CIB without running the scheduler: settings, drains, location rules and constraints.
@NullMarked
package io.systole.control.edit;

import org.jspecify.annotations.NullMarked;
