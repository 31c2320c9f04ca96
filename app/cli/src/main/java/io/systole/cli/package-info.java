/// The command line `systole`: what it is called with, and which command answers.
///
/// Each command has a file of its own, in the package of its topic. `cli.render` makes what is printed.
@NullMarked
package io.systole.cli;

import org.jspecify.annotations.NullMarked;
