/// Reads the reports that the hosts publish in private node attributes.
@NullMarked
package io.systole.pacemaker.reports;

import org.jspecify.annotations.NullMarked;
