/// What a plan does, what the next round must change, and why.
@NullMarked
package io.systole.scheduler.result;

import org.jspecify.annotations.NullMarked;
