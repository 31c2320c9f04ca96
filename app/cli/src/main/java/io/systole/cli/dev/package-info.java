/// `systole dev`: a simulated cluster that runs a demo at any speed, or takes commands interactively.
///
/// The simulation has no clock or thread of its own: time passes only when a session advances it. Interruptions of VMs are
/// measured on the simulated hosts, never inferred from plans.
@NullMarked
package io.systole.cli.dev;

import org.jspecify.annotations.NullMarked;
