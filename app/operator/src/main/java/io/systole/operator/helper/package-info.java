/// The entry point and socket server of the root helper, which does for `systoled` what needs root.
@NullMarked
package io.systole.operator.helper;

import org.jspecify.annotations.NullMarked;
