/// Migrations that relieve hosts, each checked with the scheduler.
@NullMarked
package io.systole.control.balance;

import org.jspecify.annotations.NullMarked;
