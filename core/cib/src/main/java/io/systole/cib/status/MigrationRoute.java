package io.systole.cib.status;

import io.systole.model.NodeName;

/// The two ends of a live migration.
public record MigrationRoute(NodeName source, NodeName target) {}
