/// Documents out of files as people bring them: directories, compressed files, archives within archives, and texts with a
/// prompt or a mail around them. All is read as a stream, within the limits, and nothing is unpacked to disk.
@NullMarked
package io.systole.cli.files;

import org.jspecify.annotations.NullMarked;
