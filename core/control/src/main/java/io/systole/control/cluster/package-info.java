/// The present state of a cluster, from its CIB and the reports of its hosts, and the changes of the CIB.
@NullMarked
package io.systole.control.cluster;

import org.jspecify.annotations.NullMarked;
