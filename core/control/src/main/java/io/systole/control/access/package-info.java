/// Decides from Pacemaker's ACLs who may see a cluster, and who may change it.
@NullMarked
package io.systole.control.access;

import org.jspecify.annotations.NullMarked;
