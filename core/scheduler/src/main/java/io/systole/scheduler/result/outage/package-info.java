/// Analyses the impact of a plan on each running resource: it is untouched, moved live, or interrupted. For an interruption it
/// finds the cause, and whether there is consent.
///
/// Reads finished plans and never changes them. The records for other modules contain names and text only.
@NullMarked
package io.systole.scheduler.result.outage;

import org.jspecify.annotations.NullMarked;
