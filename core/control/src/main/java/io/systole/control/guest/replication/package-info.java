/// The protocol that keeps the hosts' copies of VM definitions current, and makes them follow the guests' disks. `systoled` runs
/// `GuestFollower` and `CopyRepairer`, and the root helper runs `CopyExchange` for them. The simulated cluster runs the same classes.
@NullMarked
package io.systole.control.guest.replication;

import org.jspecify.annotations.NullMarked;
