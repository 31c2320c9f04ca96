/// Reads and changes the CIB without asking the scheduler: settings, drains, location rules and constraints.
@NullMarked
package io.systole.control.edit;

import org.jspecify.annotations.NullMarked;
