/// Load balancing on generated loads, beside the formula of Proxmox.
@NullMarked
package io.systole.bench.balance;

import org.jspecify.annotations.NullMarked;
