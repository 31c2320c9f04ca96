/// Looks at the domains of Xen on this host, tells the other hosts what is wrong with them, and removes leftovers.
@NullMarked
package io.systole.pacemaker.xen;

import org.jspecify.annotations.NullMarked;
