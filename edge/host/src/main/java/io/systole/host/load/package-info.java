/// Measures and publishes the load of this host and its VMs.
@NullMarked
package io.systole.host.load;

import org.jspecify.annotations.NullMarked;
