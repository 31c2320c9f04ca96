package io.systole.scheduler.facts.migrationhistory;

import io.systole.cib.status.HostFact;
import io.systole.scheduler.facts.inventory.Node;

/// A host fact, not yet expired, which says that the host's hypervisor runs a VM.
public record RunningReport(Node host, HostFact.Running fact) {}
