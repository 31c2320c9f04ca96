/// The limits of live migrations: their mode and timeout, what they give way to, and when a failed one is tried again.
@NullMarked
package io.systole.scheduler.facts.transfer;

import org.jspecify.annotations.NullMarked;
