/// Which resource uses which storage, and the states of storage between "started" and "failed": it does not answer for a while, or a copy
/// of its data is behind.
@NullMarked
package io.systole.scheduler.facts.storage;

import org.jspecify.annotations.NullMarked;
