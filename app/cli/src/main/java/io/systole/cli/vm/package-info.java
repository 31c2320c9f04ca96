/// The commands for vm.
/// The commands for vm.
/// The commands for vm.
@NullMarked
package io.systole.cli.vm;

import org.jspecify.annotations.NullMarked;
