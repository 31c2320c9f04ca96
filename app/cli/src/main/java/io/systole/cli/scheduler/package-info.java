/// `systole scheduler`: shows and exchanges the scheduler of each host, and sets the policy.
@NullMarked
package io.systole.cli.scheduler;

import org.jspecify.annotations.NullMarked;
