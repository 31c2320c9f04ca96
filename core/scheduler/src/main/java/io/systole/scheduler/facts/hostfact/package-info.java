/// What follows for a VM from the hosts' facts: a stray guest, and the hosts that can't run it or must not start it.
@NullMarked
package io.systole.scheduler.facts.hostfact;

import org.jspecify.annotations.NullMarked;
