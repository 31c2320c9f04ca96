/// The memory of `systoled` and the root helper themselves.
@NullMarked
package io.systole.operator.memory;

import org.jspecify.annotations.NullMarked;
