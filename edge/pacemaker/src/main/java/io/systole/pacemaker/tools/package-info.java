/// Wraps the command-line tools of Pacemaker, Corosync and the host. Node attributes are read from their daemon directly.
@NullMarked
package io.systole.pacemaker.tools;

import org.jspecify.annotations.NullMarked;
