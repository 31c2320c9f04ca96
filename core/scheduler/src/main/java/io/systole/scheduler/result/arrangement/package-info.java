/// Searches for an arrangement in which the most important resources have room, on one model of the cluster.
@NullMarked
package io.systole.scheduler.result.arrangement;

import org.jspecify.annotations.NullMarked;
