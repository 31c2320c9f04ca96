/// `systole depend` and `systole separate`: the constraints between VMs.
@NullMarked
package io.systole.cli.dependency;

import org.jspecify.annotations.NullMarked;
