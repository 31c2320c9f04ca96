package io.systole.scheduler.migrationhistory;

import io.systole.cib.status.HostFact;
import io.systole.scheduler.inventory.Node;

/// A valid report that the hypervisor of a host runs a VM.
public record RunningReport(Node host, HostFact.Running fact) {}
