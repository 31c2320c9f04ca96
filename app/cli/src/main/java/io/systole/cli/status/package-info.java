/// `status`, `doctor`, `why` and `why-not`: the commands that query the current state of a cluster.
@NullMarked
package io.systole.cli.status;

import org.jspecify.annotations.NullMarked;
