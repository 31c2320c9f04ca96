/// The resources and constraints of a VM that is added or edited, modelled on those of the other VMs.
@NullMarked
package io.systole.control.vm;

import org.jspecify.annotations.NullMarked;
