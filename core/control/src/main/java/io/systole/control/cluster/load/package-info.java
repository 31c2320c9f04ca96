/// Computes the load of hosts and VMs from measurements, and ranks the migrations that would relieve a host.
@NullMarked
package io.systole.control.cluster.load;

import org.jspecify.annotations.NullMarked;
