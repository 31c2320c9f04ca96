/// Tests the guests' networks, in the root helper: reads the state of their uplinks, and exchanges test frames with other hosts.
@NullMarked
package io.systole.host.network;

import org.jspecify.annotations.NullMarked;
