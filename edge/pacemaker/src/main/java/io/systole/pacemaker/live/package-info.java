/// Implements [io.systole.control.Cluster] for a real cluster: reads it through `watch`, and changes it through `tools`.
@NullMarked
package io.systole.pacemaker.live;

import org.jspecify.annotations.NullMarked;
