/// Compresses long messages and saved inputs with libbz2, the library that Pacemaker itself uses.
@NullMarked
package io.systole.pacemaker.libbz2;

import org.jspecify.annotations.NullMarked;
