package io.systole.scheduler.facts.storage;

import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.inventory.Primitive;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/// Cloned storage whose monitors time out, as they do while a NAS reboots. Guests on it only freeze, and no other host could do
/// better. So while the outage is *open*, the storage and its users count as running, and nothing is done to them.
///
/// @param storage the configured id of the primitive
/// @param users the configured ids of the primitives that need it
/// @param silent the hosts on which it does not answer
/// @param time when the wait ends at the latest, or when the outage has ended
public record StorageOutage(
        String storage, Set<String> users, Stage stage, List<NodeName> silent, Instant time) {
    public enum Stage {
        /// Some hosts have not timed out, or not yet. The monitors are repeated on all hosts.
        ASKING,
        /// No host gets an answer. The monitors recur by themselves, so the wait occupies no transition.
        WAITING,
        /// `storage-wait` is over, and the monitors are repeated once more. A result that is so old is no ground for a recovery.
        ASKING_LAST,
        /// All hosts get an answer again. The monitors that have failed meanwhile are repeated.
        ENDED
    }

    public boolean isOpen() {
        return stage != Stage.ENDED;
    }

    public boolean isOf(Primitive resource) {
        return storage.equals(resource.baseId());
    }

    /// Whether the resource is the storage or one of its users.
    public boolean affects(Primitive resource) {
        return isOf(resource) || users.contains(resource.baseId());
    }

    /// Returns the state as a clause.
    public String describe() {
        return switch (stage) {
            case ASKING ->
                    "%s does not answer on %s; all hosts are asked again before anything is stopped"
                            .formatted(storage, NameList.and(silent));
            case WAITING ->
                    "%s does not answer on any host; the cluster waits for it until %s (storage-wait)"
                            .formatted(storage, time);
            case ASKING_LAST ->
                    "%s has not answered within storage-wait; it is asked once more before anything is stopped"
                            .formatted(storage);
            case ENDED -> storage + " answers again";
        };
    }
}
