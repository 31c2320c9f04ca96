/// What `make-package` needs Java for. None of it is in the packages.
@NullMarked
package io.systole.packages;

import org.jspecify.annotations.NullMarked;
