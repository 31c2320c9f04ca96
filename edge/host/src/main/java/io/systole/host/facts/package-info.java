/// Lists the domains of this host, and publishes host facts for the scheduler: stray guests and missing files.
@NullMarked
package io.systole.host.facts;

import org.jspecify.annotations.NullMarked;
