/// Random faults of services and of the hosts that check them, before a judge of reports and restarts.
@NullMarked
package io.systole.random.service;

import org.jspecify.annotations.NullMarked;
