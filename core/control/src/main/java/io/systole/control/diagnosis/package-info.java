/// What could hurt a cluster one day, and the commands that fix it.
@NullMarked
package io.systole.control.diagnosis;

import org.jspecify.annotations.NullMarked;
