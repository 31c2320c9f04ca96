/// A driver for each hypervisor, through which the root helper sees and steers this host's guests.
@NullMarked
package io.systole.host.driver;

import org.jspecify.annotations.NullMarked;
