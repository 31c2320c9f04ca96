/// How a command reaches its cluster: on this host, or through the API of another one.
@NullMarked
package io.systole.cli.access;

import org.jspecify.annotations.NullMarked;
