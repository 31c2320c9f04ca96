package io.systole.cib.status;

import io.systole.model.NodeName;

/// The source and target node of a live migration.
public record MigrationRoute(NodeName source, NodeName target) {}
