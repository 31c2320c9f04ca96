/// The program that Pacemaker starts as its scheduler daemon: the controller sends the whole CIB, and gets a transition graph
/// back. There is always a reply, whatever fails.
@NullMarked
package io.systole.schedulerd;

import org.jspecify.annotations.NullMarked;
