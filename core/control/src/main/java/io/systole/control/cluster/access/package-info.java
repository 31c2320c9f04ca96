/// Decides from Pacemaker's ACLs who may see a cluster, and who may change it.
@NullMarked
package io.systole.control.cluster.access;

import org.jspecify.annotations.NullMarked;
