/// Constraints: locations, colocations, orderings and tickets, with sets expanded, rules evaluated and implied
/// constraints added.
///
/// Reads the configuration and the inventory, and the situation for lost tickets with immediate effects. Scores and
/// actions are created elsewhere.
@NullMarked
package io.systole.scheduler.facts.constraint;

import org.jspecify.annotations.NullMarked;
