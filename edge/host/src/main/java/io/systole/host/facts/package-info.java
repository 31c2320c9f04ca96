/// Polls the domains of this host. Publishes host facts for the scheduler, such as stray guests and missing files, and removes
/// what failed migrations of Xen have left.
@NullMarked
package io.systole.host.facts;

import org.jspecify.annotations.NullMarked;
