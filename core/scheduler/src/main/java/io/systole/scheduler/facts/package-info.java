/// What is configured, and what the status says.
@NullMarked
package io.systole.scheduler.facts;

import org.jspecify.annotations.NullMarked;
