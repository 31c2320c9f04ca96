/// The state of a cluster as operators see it. The API returns these records, so their component names are JSON names.
@NullMarked
package io.systole.control.assessment.status;

import org.jspecify.annotations.NullMarked;
