/// libvirt domains whose disks, TPM and UEFI variables are judged, and what administrators do to them.
@NullMarked
package io.systole.hosts.domain;

import org.jspecify.annotations.NullMarked;
