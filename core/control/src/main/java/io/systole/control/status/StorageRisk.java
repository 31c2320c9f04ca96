package io.systole.control.status;

import io.systole.control.view.Snapshot;
import io.systole.model.NameList;
import io.systole.scheduler.storage.StorageOutage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reports storage that does not answer, or has only one current copy, in the cluster's [Protection].
public final class StorageRisk {
    private StorageRisk() {}

    public static Optional<Protection> outage(Snapshot cluster) {
        return cluster.observe().storageOutages().stream()
                .max(Comparator.comparing(StorageOutage::stage))
                .map(it ->
                        it.stage() == StorageOutage.Stage.ASKING
                                ? Protection.atRisk(
                                        it.describe(), "`systole status --watch` shows the answer.")
                                : Protection.of(
                                                Protection.Level.UNPROTECTED,
                                                it.describe(),
                                                "This is an emergency: bring back its server or network. %sDon't clean up."
                                                        .formatted(
                                                                it.users().isEmpty()
                                                                        ? ""
                                                                        : "What uses it (%s) is frozen, and then goes on by itself. "
                                                                                .formatted(
                                                                                        NameList
                                                                                                .and(
                                                                                                        List
                                                                                                                .copyOf(
                                                                                                                        it
                                                                                                                                .users())))))
                                        .with(Protection.Urgency.EMERGENCY));
    }

    public static Optional<Protection> resync(Snapshot cluster) {
        return cluster.observe().replications().stream()
                .filter(it -> it.isBehind() && it.current().size() == 1)
                .findFirst()
                .map(it ->
                        Protection.atRisk(
                                it.describe(),
                                "Keep %s on. %s".formatted(it.current().getFirst(), it.advice())));
    }

    /// Returns a clause for each resource of which it is unknown whether a copy is current.
    static Stream<String> unknown(Snapshot cluster) {
        return cluster.observe().replications().stream()
                .filter(it -> !it.unknown().isEmpty())
                .map(it ->
                        "whether the data of %s on %s is current, because remove_master_score_if_peer_primary hides that"
                                .formatted(it.resource(), NameList.and(it.unknown())));
    }
}
