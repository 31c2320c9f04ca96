package io.systole.scheduler.migrationhistory;

import io.systole.scheduler.inventory.Node;
import java.time.Instant;

/// A recorded live migration whose source and target are known.
public record MigrationAttempt(Node source, Node target, Instant since) {}
