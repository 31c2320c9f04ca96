/// Makes a transition graph, with its reasons, from a document and a time.
///
/// `Scheduler` shows all stages in their order. Other modules use this package, `observe`, `check`, `explain`, `outage`
/// and `MigrationState`, and no other package of this module.
@NullMarked
package io.systole.scheduler;

import org.jspecify.annotations.NullMarked;
