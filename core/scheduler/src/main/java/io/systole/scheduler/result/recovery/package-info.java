/// Decides what must happen soon and what waits: the urgent actions of a plan, the migrations that are left for later, and the
/// starts that wait for a service.
@NullMarked
package io.systole.scheduler.result.recovery;

import org.jspecify.annotations.NullMarked;
