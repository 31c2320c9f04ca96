/// Finds unconfirmed failures: failed monitors that are repeated before they count. Only the policy `continuity` repeats them.
@NullMarked
package io.systole.scheduler.alarm;

import org.jspecify.annotations.NullMarked;
