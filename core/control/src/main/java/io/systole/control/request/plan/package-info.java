/// Combines several requests: the turns of a maintenance run, and requests with simulated failures.
@NullMarked
package io.systole.control.request.plan;

import org.jspecify.annotations.NullMarked;
