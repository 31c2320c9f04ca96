/// The measured load of hosts and VMs, and which migration would relieve a host most.
@NullMarked
package io.systole.control.load;

import org.jspecify.annotations.NullMarked;
