/// Builds the resources and constraints of a VM that is added or edited, finds its storage, and finds the risks in its
/// definition.
@NullMarked
package io.systole.control.guest.vm;

import org.jspecify.annotations.NullMarked;
