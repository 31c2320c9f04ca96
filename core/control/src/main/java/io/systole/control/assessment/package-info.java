/// How a cluster stands: its state, its risks, and the reasons for its placement.
@NullMarked
package io.systole.control.assessment;

import org.jspecify.annotations.NullMarked;
