/// Finds what would change a decision. Remedies come from the causes; each is applied to a copy of the document and planned, and
/// only one is advised: the mildest that reaches the goal and passes `RemedyFilter`. `Advisor` is the way in.
@NullMarked
package io.systole.simulator.remedy;

import org.jspecify.annotations.NullMarked;
