/// Build-time tools for `make-package`, which write the bill of materials and the third-party notices. They are not shipped.
@NullMarked
package io.systole.packages;

import org.jspecify.annotations.NullMarked;
