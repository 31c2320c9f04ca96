/// Compares two plans for one CIB: those of two schedulers, or of two policies.
@NullMarked
package io.systole.control.past.comparison;

import org.jspecify.annotations.NullMarked;
