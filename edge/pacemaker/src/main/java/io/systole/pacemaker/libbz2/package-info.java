/// bzip2 by the library that Pacemaker itself uses, for long messages and saved inputs.
@NullMarked
package io.systole.pacemaker.libbz2;

import org.jspecify.annotations.NullMarked;
