/// The input and the output of one round of replanning: the last plan with its interruptions, and the restrictions for the
/// next one. The rules in `ban`, `hold` and `candidate` share these types.
@NullMarked
package io.systole.scheduler.result.replanning;

import org.jspecify.annotations.NullMarked;
