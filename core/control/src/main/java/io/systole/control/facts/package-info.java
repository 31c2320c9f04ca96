/// Decides what a host reports to the scheduler: which VMs it can't run, and which it runs outside the cluster's control.
@NullMarked
package io.systole.control.facts;

import org.jspecify.annotations.NullMarked;
