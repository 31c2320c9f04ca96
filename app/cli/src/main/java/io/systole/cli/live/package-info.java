/// The list of the commands that work on a running cluster.
@NullMarked
package io.systole.cli.live;

import org.jspecify.annotations.NullMarked;
