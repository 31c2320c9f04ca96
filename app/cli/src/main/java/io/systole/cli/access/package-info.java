/// Connects a command to its cluster: locally on this host, or through a server's HTTP API.
@NullMarked
package io.systole.cli.access;

import org.jspecify.annotations.NullMarked;
