package io.systole.scheduler.migrationhistory;

import io.systole.cib.status.HostFact;
import io.systole.scheduler.inventory.Node;

/// A host fact, not yet expired, which says that the host's hypervisor runs a VM.
public record RunningReport(Node host, HostFact.Running fact) {}
