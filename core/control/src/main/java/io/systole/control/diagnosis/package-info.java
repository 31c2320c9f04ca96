/// The diagnostics of `systole doctor`: they find the risks in a cluster, and suggest commands that fix them.
@NullMarked
package io.systole.control.diagnosis;

import org.jspecify.annotations.NullMarked;
