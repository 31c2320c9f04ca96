/// Differences between what runs and what is configured: changed parameters, obsolete monitors, changed agents.
///
/// Reads the inventory and the situation, and compares parameter digests. Differences are listed in the order in which
/// Pacemaker finds them. `scheduler.operation` creates the actions for them.
@NullMarked
package io.systole.scheduler.facts.drift;

import org.jspecify.annotations.NullMarked;
