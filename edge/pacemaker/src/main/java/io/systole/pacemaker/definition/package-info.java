/// Reads and writes the definitions of VMs on the hosts, by root's ssh.
@NullMarked
package io.systole.pacemaker.definition;

import org.jspecify.annotations.NullMarked;
