/// Finds unconfirmed failures: failed monitors that are repeated before they count, and crashes that only a hypervisor has
/// reported. Only the policy `continuity` checks them.
@NullMarked
package io.systole.scheduler.facts.alarm;

import org.jspecify.annotations.NullMarked;
