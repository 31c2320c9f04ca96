/// The commands for dependency.
/// The commands for dependency.
/// The commands for dependency.
@NullMarked
package io.systole.cli.dependency;

import org.jspecify.annotations.NullMarked;
