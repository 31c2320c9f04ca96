/// Finds fixes that would change a decision of the scheduler. Remedies are derived from the decision's reasons; each is applied
/// to a copy of the CIB and planned. Only one is advised: the mildest that reaches the goal and passes `RemedyFilter`.
/// `Advisor` is the entry point.
@NullMarked
package io.systole.simulator.remedy;

import org.jspecify.annotations.NullMarked;
