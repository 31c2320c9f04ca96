/// The output of `status`, `why` and `why-not`, which both the command line and `systoled` compute.
@NullMarked
package io.systole.control.output;

import org.jspecify.annotations.NullMarked;
