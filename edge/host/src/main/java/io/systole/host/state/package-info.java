/// Keeps the TPM state and UEFI variables of guests on shared storage, and installs the libvirt hook that restores them. This code
/// runs as root, in directories that other users or hosts can write to, so it trusts nothing that it finds there.
@NullMarked
package io.systole.host.state;

import org.jspecify.annotations.NullMarked;
