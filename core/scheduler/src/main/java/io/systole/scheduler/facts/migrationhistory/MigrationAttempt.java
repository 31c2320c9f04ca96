package io.systole.scheduler.facts.migrationhistory;

import io.systole.scheduler.facts.inventory.Node;
import java.time.Instant;

/// A recorded live migration whose source and target are known.
public record MigrationAttempt(Node source, Node target, Instant since) {}
