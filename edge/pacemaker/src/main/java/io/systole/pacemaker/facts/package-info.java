/// Lists the domains of this host, and publishes what the scheduler must know of them and of the host's files.
@NullMarked
package io.systole.pacemaker.facts;

import org.jspecify.annotations.NullMarked;
