/// `systole simulate` and `systole audit`: predict from a CIB file what the cluster would do.
@NullMarked
package io.systole.cli.simulate;

import org.jspecify.annotations.NullMarked;
