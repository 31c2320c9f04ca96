/// Answers `systole why` and `systole why-not` for a live cluster.
@NullMarked
package io.systole.control.assessment.why;

import org.jspecify.annotations.NullMarked;
