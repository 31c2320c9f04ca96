/// Orders actions on remote and guest nodes: the connection starts before them and ends after them.
///
/// This stage orders the actions that are planned on such nodes, and requests fencing if a connection can't be recovered. It
/// creates no operations.
@NullMarked
package io.systole.scheduler.actions.remote;

import org.jspecify.annotations.NullMarked;
