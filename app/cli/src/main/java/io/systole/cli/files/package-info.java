/// Extracts CIBs from the files that users supply: directories, compressed files, nested archives, and texts with a shell prompt
/// or a mail around the CIB. Everything is streamed within size limits, and nothing is extracted to disk.
@NullMarked
package io.systole.cli.files;

import org.jspecify.annotations.NullMarked;
