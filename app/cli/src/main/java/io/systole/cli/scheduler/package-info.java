/// `scheduler`: shows and exchanges the scheduler of each host.
@NullMarked
package io.systole.cli.scheduler;

import org.jspecify.annotations.NullMarked;
