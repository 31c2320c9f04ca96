/// Parses, compares and edits VM definitions (libvirt domain XML and xl files), and has the interface to the hosts that store
/// them.
@NullMarked
package io.systole.control.guest.definition;

import org.jspecify.annotations.NullMarked;
