/// Reads and writes the definitions of VMs on the hosts, and runs their checks on request, by root's ssh.
@NullMarked
package io.systole.pacemaker.definition;

import org.jspecify.annotations.NullMarked;
