/// Reaches the files and hypervisors of all hosts by root's ssh, with a constant script.
@NullMarked
package io.systole.host.ssh;

import org.jspecify.annotations.NullMarked;
