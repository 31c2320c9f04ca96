/// Load balancing: plans migrations that relieve hosts, and simulates each with the scheduler.
@NullMarked
package io.systole.control.balance;

import org.jspecify.annotations.NullMarked;
