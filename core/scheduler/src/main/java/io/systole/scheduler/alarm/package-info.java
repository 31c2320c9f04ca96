/// Failed monitors that are not believed before the host has been asked again. Only the policy `continuity` asks.
@NullMarked
package io.systole.scheduler.alarm;

import org.jspecify.annotations.NullMarked;
