/// Plans the notifications that inform clone instances of what is about to happen to the others, and of what has happened.
///
/// The pseudo-actions of notifications are added together with the clone's own. The individual notifications follow when the
/// plan is settled and all operations are known.
@NullMarked
package io.systole.scheduler.actions.notification;

import org.jspecify.annotations.NullMarked;
