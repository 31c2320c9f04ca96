/// Supervises the migrations that leave this host, and publishes their progress.
@NullMarked
package io.systole.host.migration;

import org.jspecify.annotations.NullMarked;
