/// The node and the role of each resource.
@NullMarked
package io.systole.scheduler.placement;

import org.jspecify.annotations.NullMarked;
