/// The output of `status`, `why` and `why-not`, and what commands report while they wait.
@NullMarked
package io.systole.control.text.output;

import org.jspecify.annotations.NullMarked;
