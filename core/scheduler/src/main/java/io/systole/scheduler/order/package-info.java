/// Which actions happen, and in which sequence.
@NullMarked
package io.systole.scheduler.order;

import org.jspecify.annotations.NullMarked;
