/// The protocol of `systole add`, `edit` and `remove`: put VMs under the cluster's control, change their definitions on all hosts,
/// and release them. It reaches the cluster only through `Cluster` and `DomainHosts`, so the simulation runs it, too.
@NullMarked
package io.systole.control.request.lifecycle;

import org.jspecify.annotations.NullMarked;
