/// Tests on machines with their own kernel, and with AppArmor, libvirt and NFS as Debian configures them.
@NullMarked
package io.systole.hosts.distribution;

import org.jspecify.annotations.NullMarked;
