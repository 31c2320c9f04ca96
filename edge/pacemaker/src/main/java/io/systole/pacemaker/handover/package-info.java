/// Finds out which scheduler runs on each host of a cluster, and exchanges it without interrupting anything.
///
/// It reaches the cluster only through Pacemaker's tools. A refusal has a reason, and means that nothing was changed.
@NullMarked
package io.systole.pacemaker.handover;

import org.jspecify.annotations.NullMarked;
