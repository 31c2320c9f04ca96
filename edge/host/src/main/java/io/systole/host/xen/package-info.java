/// Monitors the Xen domains of this host, reports unusual ones to the other hosts, and removes the leftovers of failed
/// migrations.
@NullMarked
package io.systole.host.xen;

import org.jspecify.annotations.NullMarked;
