/// A benchmark that compares Systole's load balancing with the formula of Proxmox on generated workloads.
@NullMarked
package io.systole.bench.balance;

import org.jspecify.annotations.NullMarked;
