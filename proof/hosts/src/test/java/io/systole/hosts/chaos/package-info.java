/// Random failures, several at a time, round after round: the events of a round, and what must hold in every round.
///
/// Uses a cluster of `cluster`, and does not know how it is made.
@NullMarked
package io.systole.hosts.chaos;

import org.jspecify.annotations.NullMarked;
