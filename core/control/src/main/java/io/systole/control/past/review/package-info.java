/// Finds in the scheduler's saved inputs which resources were interrupted, why, and what `continuity` would have done.
@NullMarked
package io.systole.control.past.review;

import org.jspecify.annotations.NullMarked;
