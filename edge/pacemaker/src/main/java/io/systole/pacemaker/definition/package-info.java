/// Reads and writes the definitions of VMs on the hosts and runs their service checks on request, by root's ssh. It also keeps
/// this host's copies current.
@NullMarked
package io.systole.pacemaker.definition;

import org.jspecify.annotations.NullMarked;
