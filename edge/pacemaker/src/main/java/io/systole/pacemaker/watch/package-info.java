/// Keeps a live copy of the CIB by applying the changes that this host's CIB manager reports.
///
/// It neither interprets nor changes the CIB.
@NullMarked
package io.systole.pacemaker.watch;

import org.jspecify.annotations.NullMarked;
