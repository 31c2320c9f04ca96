/// The regular checks of the services in VMs, and the restarts that follow from them. `systoled` and the simulation run the
/// same [ServiceSupervisor], each with its own [ServiceHost].
@NullMarked
package io.systole.control.request.service;

import org.jspecify.annotations.NullMarked;
