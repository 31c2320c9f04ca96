/// The one assessment of a cluster: the sealed family `Risk`, and what `status`, `doctor`, `audit` and `wait` report of it.
@NullMarked
package io.systole.control.assessment.risk;

import org.jspecify.annotations.NullMarked;
