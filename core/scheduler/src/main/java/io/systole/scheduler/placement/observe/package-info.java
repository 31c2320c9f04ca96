/// The state of a cluster for display: nodes, resources and failures. Nothing is decided here.
///
/// Reads only the situation. `scheduler.explain` describes plans and their reasons.
@NullMarked
package io.systole.scheduler.placement.observe;

import org.jspecify.annotations.NullMarked;
