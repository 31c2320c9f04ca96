/// The data types of action planning: actions, the orders between them, the mutable draft of a plan, and the finished plan.
///
/// This package makes no decisions. The draft keeps the order in which things were added, because the decisions of Pacemaker's
/// scheduler depend on it.
@NullMarked
package io.systole.scheduler.actions.plan;

import org.jspecify.annotations.NullMarked;
