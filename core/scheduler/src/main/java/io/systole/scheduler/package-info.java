/// The scheduler: computes a transition graph, with its reasons, from a CIB and a time.
///
/// `Scheduler` shows all stages in their order. Other modules use this package, `observe`, `verification`, `explain`, `outage`
/// and `migrationhistory`, and no other package of this module.
@NullMarked
package io.systole.scheduler;

import org.jspecify.annotations.NullMarked;
