/// Runs and publishes this host's prechecks: whether it has what each VM needs, and reaches the other hosts.
@NullMarked
package io.systole.host.precheck;

import org.jspecify.annotations.NullMarked;
