/// Load balancing: plans migrations that relieve hosts, and simulates each with the scheduler.
@NullMarked
package io.systole.control.request.balance;

import org.jspecify.annotations.NullMarked;
