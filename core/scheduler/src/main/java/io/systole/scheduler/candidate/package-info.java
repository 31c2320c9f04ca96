/// Proposes the fixed placements of alternative plans, which `ReplanningLoop` compares with the first one.
@NullMarked
package io.systole.scheduler.candidate;

import org.jspecify.annotations.NullMarked;
