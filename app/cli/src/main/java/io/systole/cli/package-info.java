/// The command line program `systole`.
///
/// Each command has a class of its own, in the package of its topic. `cli.render` formats the output.
@NullMarked
package io.systole.cli;

import org.jspecify.annotations.NullMarked;
