/// The files, guests and libvirt of simulated hosts, on which `systoled`'s tasks for definitions and the commands `add`, `edit` and
/// `remove` run unchanged, with faults between their steps.
@NullMarked
package io.systole.random.definition;

import org.jspecify.annotations.NullMarked;
