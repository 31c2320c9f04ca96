/// The definitions of libvirt domains and Xen guests, and the interface to the hosts that keep them.
@NullMarked
package io.systole.control.definition;

import org.jspecify.annotations.NullMarked;
