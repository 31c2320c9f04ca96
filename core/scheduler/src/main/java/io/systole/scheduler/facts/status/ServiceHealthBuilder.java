package io.systole.scheduler.facts.status;

import io.systole.cib.document.Element;
import io.systole.cib.secret.Secrets;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.HistoryEntry;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.ArrivalMonitor;
import io.systole.scheduler.facts.service.ServiceHealth;
import io.systole.scheduler.facts.service.ServiceWait;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Derives a VM's [ServiceHealth] from the failed service check that its meta-attribute records, and from the results of
/// `migration-check` in its histories.
///
/// The option `migration-check` runs one monitor after each migration, an [ArrivalMonitor]. Its result is lost with the
/// history, so a failure is also noted in the meta-attribute.
final class ServiceHealthBuilder {

    private final Primitive resource;

    /// The latest failed `migration-check` in the histories.
    private Optional<FailedCheck> recorded = Optional.empty();

    private Optional<ServiceWait> serviceWait = Optional.empty();

    /// When the latest start or passed check began, in epoch seconds.
    private long lastStartOrPass = -1;

    /// When the VM left each host to which it has come back since.
    private final Map<NodeName, Instant> leftBeforeReturn = new HashMap<>();

    ServiceHealthBuilder(Primitive resource) {
        this.resource = resource;
    }

    /// Reads one host's history. A start cancels an earlier failed `migration-check`, but a later probe may have replaced the
    /// entry of that start. So a failed check counts only if it is the host's latest one-time operation.
    void read(NodeName host, List<HistoryEntry> entries, Element document) {
        @Nullable HistoryEntry latest = null;
        for (HistoryEntry entry : entries) {
            if (entry.isRecurring()) continue;
            if (entry.is(Task.MIGRATE_TO)
                    && entry.succeeded()
                    && entries.stream()
                            .anyMatch(
                                    it -> it.is(Task.MIGRATE_FROM) && it.callId() > entry.callId()))
                leftBeforeReturn.put(host, entry.began());
            if (latest == null || entry.callId() > latest.callId()) latest = entry;
            if (entry.is(Task.START) || (entry.succeeded() && ArrivalMonitor.isResult(entry)))
                lastStartOrPass = Math.max(lastStartOrPass, entry.lastChange());
        }
        if (latest == null || !ArrivalMonitor.isResult(latest)) return;
        // Keeps the latest failure of all hosts. Secrets in the output of the check are masked.
        FailedCheck.of(resource.id(), host, latest, it -> Secrets.of(document).maskedIn(it))
                .filter(it -> recorded.filter(other -> other.at().isAfter(it.at())).isEmpty())
                .ifPresent(it -> recorded = Optional.of(it));
    }

    /// Records that the VM has started, and that its service has not answered yet.
    void await(ServiceWait wait) {
        serviceWait = Optional.of(wait);
    }

    /// Returns the health with the later of two failures: the one in the meta-attribute, and the one in the histories. A
    /// later start or passed check cancels the failure, except under `service-check`, whose script maintains the
    /// meta-attribute itself.
    ServiceHealth build() {
        Optional<FailedCheck> noted =
                resource.meta(FailedCheck.ATTRIBUTE)
                        .flatMap(it -> FailedCheck.parse(resource.id(), it));
        if (noted.isEmpty() && recorded.isEmpty() && serviceWait.isEmpty())
            return ServiceHealth.HEALTHY;
        Optional<FailedCheck> failure =
                recorded.filter(it -> noted.filter(note -> !note.at().isBefore(it.at())).isEmpty())
                        .or(() -> noted)
                        .filter(this::lasts)
                        .map(it ->
                                it.blamesHost() && hadFailedBefore(it, noted)
                                        ? it.withoutBlame()
                                        : it);
        // The meta-attribute is stale if it differs from the result. It is never updated for a
        // clone instance, because all instances share it.
        boolean isNoteStale = resource.id().equals(resource.baseId()) && !failure.equals(noted);
        return new ServiceHealth(failure, isNoteStale, serviceWait);
    }

    private boolean lasts(FailedCheck failure) {
        return resource.meta(ServiceHealth.CHECK).isPresent()
                || failure.at().getEpochSecond() >= lastStartOrPass;
    }

    /// A service that was down before its latest arrival says nothing against that host. Otherwise the suspicion would come and go
    /// with the VM, which would circle between that host and its partners.
    private boolean hadFailedBefore(FailedCheck failure, Optional<FailedCheck> noted) {
        return failure.at().isBefore(leftBeforeReturn.getOrDefault(failure.host(), Instant.MIN))
                || noted.filter(it -> it.hasRun() && lasts(it) && it.at().isBefore(failure.at()))
                        .isPresent();
    }
}
