/// Access to this host's files and mounts that distinguishes a missing file from an error, and survives a mount that hangs.
@NullMarked
package io.systole.host.files;

import org.jspecify.annotations.NullMarked;
