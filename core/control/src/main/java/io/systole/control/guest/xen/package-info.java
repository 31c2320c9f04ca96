/// Finds the domains that failed migrations leave behind in Xen, and decides when they may be removed.
///
/// `xl migrate` builds a paused `NAME--incoming` on the target, copies the memory, suspends the guest and renames it to
/// `NAME--migratedaway`. Only then the target renames its domain to `NAME` and lets it run. If either `xl` is killed, things stay
/// as they are, and the resource agent checks only whether a domain `NAME` exists.
@NullMarked
package io.systole.control.guest.xen;

import org.jspecify.annotations.NullMarked;
