/// Decides which host facts `systoled` publishes for the scheduler: the VMs that a host can't run, and its stray guests. It also
/// compares guests and definition files with the current definitions.
@NullMarked
package io.systole.control.guest.facts;

import org.jspecify.annotations.NullMarked;
