/// The root helper, which runs privileged operations for `systoled` and libvirt's hook. Its server acts only on the VMs of the cluster.
/// It writes only data from root's libvirt or root's files, never text that its caller supplies.
@NullMarked
package io.systole.host.helper;

import org.jspecify.annotations.NullMarked;
