/// A copy of the live document that follows each change, as this host's CIB manager reports it.
///
/// Knows nothing of what the document says, and changes nothing.
@NullMarked
package io.systole.pacemaker.watch;

import org.jspecify.annotations.NullMarked;
