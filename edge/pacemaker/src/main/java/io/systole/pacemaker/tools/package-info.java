/// Pacemaker's own command-line tools, with a method for each request. Node attributes are read from their daemon directly.
@NullMarked
package io.systole.pacemaker.tools;

import org.jspecify.annotations.NullMarked;
