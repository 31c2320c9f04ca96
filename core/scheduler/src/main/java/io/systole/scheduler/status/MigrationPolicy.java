package io.systole.scheduler.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.Policy;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.OnFail;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.migrationhistory.StatusIndex;
import java.util.List;

/// Decides what a failed or half-finished live migration means for a resource. The two policies differ here.
///
/// In Pacemaker a failed migration is a failure of the resource, which is then stopped on both nodes. Under
/// `continuity` it is no failure: nodes are probed for the resource, and it stays where it runs. A half-finished
/// migration is finished, and the remains of a completed one are cleaned up, before anything else is done to the
/// resource.
sealed interface MigrationPolicy permits MigrationPolicy.AsRecorded, ProbedMigrations {
    static MigrationPolicy under(Policy policy, SituationBuilder builder, StatusIndex status) {
        return switch (policy) {
            case PACEMAKER -> new AsRecorded();
            case CONTINUITY -> new ProbedMigrations(builder, status);
        };
    }

    /// A node's history of one resource without obsolete entries.
    List<HistoryEntry> relevant(List<HistoryEntry> entries);

    /// Whether the policy evaluates this entry itself.
    boolean isEvaluatedByPolicy(Primitive resource, Node node, HistoryEntry entry);

    /// Whether a probe has found the resource running without problems. This cancels earlier failures. The start that
    /// cancelled them may no longer be recorded, because the probe's result has replaced it.
    boolean isSuccessfulProbe(HistoryEntry entry);

    /// Corrects the state that was derived from the node's history.
    ///
    /// @return the consequence of the failures that still count
    OnFail apply(Primitive resource, NodeConditionBuilder node, OnFail found);

    /// Whether a migration of it had an uncertain result, and nodes will be probed for it.
    boolean isBeingSearched(Primitive resource);

    /// Call this after all histories have been read. Determines which resources must stay where they are, and what to
    /// avoid.
    void settle();

    /// Uses the histories as they are.
    record AsRecorded() implements MigrationPolicy {
        @Override
        public List<HistoryEntry> relevant(List<HistoryEntry> entries) {
            return entries;
        }

        @Override
        public boolean isEvaluatedByPolicy(Primitive resource, Node node, HistoryEntry entry) {
            return false;
        }

        @Override
        public boolean isSuccessfulProbe(HistoryEntry entry) {
            return false;
        }

        @Override
        public OnFail apply(Primitive resource, NodeConditionBuilder node, OnFail found) {
            return found;
        }

        @Override
        public boolean isBeingSearched(Primitive resource) {
            return false;
        }

        @Override
        public void settle() {}
    }
}
