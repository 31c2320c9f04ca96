/// The root helper, which does for `systoled` and libvirt's hook what needs root. It acts only on the VMs of the cluster, and
/// writes only what it has read from root's libvirt or root's files, never a text of its caller.
@NullMarked
package io.systole.pacemaker.helper;

import org.jspecify.annotations.NullMarked;
