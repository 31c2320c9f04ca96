/// Plans how resources change their roles: starts, stops, promotions, demotions, restarts, recovery, and the milestones
/// of collectives.
///
/// This stage reads the situation and the assignment, and writes into the draft. Its actions are only requests: `ordering`
/// settles which are finally required and can run.
@NullMarked
package io.systole.scheduler.actions.operation;

import org.jspecify.annotations.NullMarked;
