/// The program that Pacemaker starts as its scheduler daemon: the controller asks with the whole document, and is
/// answered with the graph of what is to be done. There is always an answer, whatever fails.
@NullMarked
package io.systole.schedulerd;

import org.jspecify.annotations.NullMarked;
