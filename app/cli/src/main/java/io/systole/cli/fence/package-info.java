/// `systole fence`: fences a host, tests the fence devices, or confirms that a host is off.
@NullMarked
package io.systole.cli.fence;

import org.jspecify.annotations.NullMarked;
