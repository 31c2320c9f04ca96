/// `status`, `doctor`, `why` and `why-not`: questions about the cluster as it is now.
@NullMarked
package io.systole.cli.status;

import org.jspecify.annotations.NullMarked;
