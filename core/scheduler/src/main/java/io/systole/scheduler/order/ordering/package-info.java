/// Turns orders into relations between actions, derives from them which actions are required and possible, and chooses
/// the actions of the transition. These are Pacemaker's rules, which both policies share.
///
/// Other packages only add actions and orders to the draft. This package also translates orders for live migrations, and
/// keeps instances without a required partner from running.
@NullMarked
package io.systole.scheduler.order.ordering;

import org.jspecify.annotations.NullMarked;
