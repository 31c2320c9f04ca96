/// The state of the service inside a VM, according to its service checks.
@NullMarked
package io.systole.scheduler.facts.service;

import org.jspecify.annotations.NullMarked;
