package io.systole.scheduler.facts.migrationhistory;

import static io.systole.cib.status.HostFact.DomainState.ABSENT;
import static io.systole.cib.status.HostFact.DomainState.INCOMPLETE;
import static io.systole.cib.status.HostFact.DomainState.PAUSED;
import static io.systole.cib.status.HostFact.DomainState.RUNNING;
import static io.systole.cib.status.HostFact.DomainState.SENDING;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.cib.status.HostFact.DomainState;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedPresence;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.InventoryBuilder;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.MigrationConclusion.Gap;
import io.systole.scheduler.facts.migrationhistory.MigrationConclusion.Place;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Decides by the hypervisors' reports which *copy* of a VM is its guest, after the probes have answered. A copy is a host on
/// which an agent has found the VM. This overrides what was *inferred* from the record of a migration, and needs no such
/// record, which a clean-up or a fencing erases. The first row that applies decides:
///
/// | reports | conclusion |
/// |---|---|
/// | one of several copies is being sent | wait; probe it each minute, which outdates the report of a daemon that hangs |
/// | one copy runs, or is merely paused, and no other can be the guest | the others are leftovers |
/// | all copies but one are incomplete | these are leftovers. If that one is said to be absent, it is probed first; if it has no report, see the last row |
/// | all copies are incomplete, and all other hosts have answered | all are leftovers, and the VM is started again |
/// | a report is missing, and a copy would be stopped | wait up to 15 s; then the inference holds |
///
/// Only a probe ever shows that the guest is gone. So a report that a copy is incomplete is always newer than the end of the
/// guest, and no migration can have completed that copy since.
final class ReportedLocation {
    private static final long SENDING_SECONDS = 60;

    private final InventoryBuilder inventory;
    private final OperationHistories histories;
    private final DomainReports reports;
    private final Function<Node, NodeReachability> reachability;
    private final Primitive vm;
    private final Optional<MigrationConclusion> inferred;
    private final List<Node> reachable;
    private final List<Node> copies;

    ReportedLocation(
            InventoryBuilder inventory,
            OperationHistories histories,
            DomainReports reports,
            Function<Node, NodeReachability> reachability,
            Primitive vm,
            Optional<MigrationConclusion> inferred) {
        this.inventory = inventory;
        this.histories = histories;
        this.reports = reports;
        this.reachability = reachability;
        this.vm = vm;
        this.inferred = inferred;
        this.reachable =
                inventory.nodes().stream()
                        .filter(it -> reachability.apply(it) == NodeReachability.REACHABLE)
                        .toList();
        this.copies = reachable.stream().filter(this::hasCopy).toList();
    }

    /// Returns the conclusion, which is the inferred one if the reports add nothing.
    Optional<MigrationConclusion> conclusion() {
        if (copies.isEmpty() || !isOpenToReports()) return inferred;
        return whileSending()
                .or(this::besideGuest)
                .or(this::besideIncomplete)
                .or(this::withoutGuest)
                .or(this::untilReported)
                .or(() -> inferred);
    }

    /// Without a domain, a failed operation is no sign of a copy. [FailedProbe] and `on-fail` deal with it.
    private boolean hasCopy(Node host) {
        if (!RecordedPresence.of(entries(host)).isActive() && !isPending(host, Task.STOP))
            return false;
        if (isEnd(host)) return true;
        HistoryEntry last = HistoryOrder.newest(entries(host), this::isOneTime).orElse(null);
        if (last == null) return true;
        if (last.isPending()) return !last.is(Task.STOP) || says(host, INCOMPLETE);
        return last.succeeded()
                || last.task().isMigration()
                || (last.isProbe() && state(host).filter(it -> it != ABSENT).isPresent());
    }

    private boolean isOneTime(HistoryEntry entry) {
        return !entry.isRecurring();
    }

    /// Whether the probes have answered, and no start or migration is running or may be hidden.
    private boolean isOpenToReports() {
        if (reachable.stream()
                .flatMap(it -> entries(it).stream())
                .anyMatch(ReportedLocation::bringsUp)) return false;
        return inferred.map(it -> it.gap() == Gap.NONE && !it.isDamaged())
                .orElseGet(() ->
                        copies.stream()
                                .noneMatch(it ->
                                        HiddenOperation.mayBeDeparture(entries(it))
                                                && !says(it, INCOMPLETE)));
    }

    private static boolean bringsUp(HistoryEntry entry) {
        return entry.isPending() && (entry.is(Task.START) || entry.task().isMigration());
    }

    private Optional<MigrationConclusion> whileSending() {
        List<Node> sources = saying(SENDING);
        if (sources.isEmpty() || copies.size() < 2) return Optional.empty();
        boolean isDue = !isWithin(SENDING_SECONDS);
        return Optional.of(waiting(sources.getFirst(), isDue ? sources : List.of()));
    }

    /// A copy without a report may be the guest, unless the other end of its migration is reported to run.
    private Optional<MigrationConclusion> besideGuest() {
        List<Node> guests = saying(RUNNING).isEmpty() ? saying(PAUSED) : saying(RUNNING);
        if (guests.size() != 1) return Optional.empty();
        Node guest = guests.getFirst();
        boolean outranksSilent = says(guest, RUNNING) && isEnd(guest);
        boolean isOnlyGuest =
                copies.stream()
                        .allMatch(it -> state(it).isPresent() || (outranksSilent && isEnd(it)));
        // The stop of a copy without a report can wait for that report, if the guest is safe
        // meanwhile.
        boolean canWait = inferredPlace(guest).equals(Optional.of(Place.HERE)) && !areAllReported();
        return isOnlyGuest && !canWait && (copies.size() > 1 || inferred.isPresent())
                ? Optional.of(keeping(Optional.of(guest)))
                : Optional.empty();
    }

    private Optional<MigrationConclusion> besideIncomplete() {
        List<Node> others = copies.stream().filter(it -> !says(it, INCOMPLETE)).toList();
        if (others.size() != 1 || copies.size() < 2) return Optional.empty();
        Node other = others.getFirst();
        if (says(other, ABSENT)) return Optional.of(waiting(other, others));
        // The other host may be about to report that it still sends the guest, which could then be
        // complete by the time of the stop.
        return untilReported().or(() -> Optional.of(keeping(Optional.of(other))));
    }

    /// A host that is lost, or has not been probed, may still be sending the guest.
    private Optional<MigrationConclusion> withoutGuest() {
        boolean haveAllAnswered =
                inventory.nodes().stream()
                        .filter(it -> it.isClusterNode() && !copies.contains(it))
                        .allMatch(this::hasAnswered);
        return saying(INCOMPLETE).equals(copies) && haveAllAnswered
                ? Optional.of(keeping(Optional.empty()))
                : Optional.empty();
    }

    private boolean hasAnswered(Node host) {
        return switch (reachability.apply(host)) {
            case DOWN -> true;
            case LOST -> false;
            case REACHABLE ->
                    RecordedPresence.of(entries(host)) == RecordedPresence.GONE
                            && !isPending(host, Task.MONITOR);
        };
    }

    /// There is no waiting while a host is lost, because its fencing erases the record from which the leftover is inferred.
    private Optional<MigrationConclusion> untilReported() {
        boolean isOpen =
                copies.stream()
                        .anyMatch(it ->
                                state(it).isEmpty()
                                        && (copies.size() > 1
                                                || reports.wasLast(vm, it, INCOMPLETE)));
        boolean mayWait =
                copies.stream().anyMatch(this::wasOnlyProbed)
                        && copies.stream().noneMatch(it -> isPending(it, Task.STOP))
                        && inventory.nodes().stream()
                                .noneMatch(it -> reachability.apply(it) == NodeReachability.LOST);
        if (!isOpen || !mayWait || !isWithin(EvidenceRules.REPORT_SECONDS)) return Optional.empty();
        Optional<Node> likely =
                inferred.flatMap(MigrationConclusion::likelyNode)
                        .filter(copies::contains)
                        .or(() -> saying(RUNNING).stream().findFirst())
                        .or(() -> copies.stream().filter(it -> !wasOnlyProbed(it)).findFirst());
        return Optional.of(waiting(likely.orElse(copies.getFirst()), /* toProbe= */ List.of()));
    }

    /// Whether the host's copy is known only from a probe, and so may be incomplete.
    private boolean wasOnlyProbed(Node host) {
        return HistoryOrder.newest(entries(host), this::isOneTime)
                .filter(it -> it.isProbe() && it.succeeded())
                .isPresent();
    }

    /// Whether the VM's latest result is at most so old. If so, this asks for a new plan at the end of that time. A result
    /// may be dated ahead, if its host's clock is.
    private boolean isWithin(long seconds) {
        long now = inventory.now().getEpochSecond();
        long latest =
                reachable.stream()
                        .flatMap(it -> entries(it).stream())
                        .mapToLong(HistoryEntry::end)
                        .filter(it -> it < now + seconds)
                        .max()
                        .orElse(0);
        if (latest <= now - seconds) return false;
        inventory.changes().at(Instant.ofEpochSecond(latest + seconds));
        return true;
    }

    /// Returns the conclusion that all copies but the guest are leftovers.
    private MigrationConclusion keeping(Optional<Node> guest) {
        Map<Node, Place> places = inferredPlacesWithoutGuest();
        for (Node host : copies)
            places.put(host, guest.equals(Optional.of(host)) ? Place.HERE : Place.LEFTOVER);
        return new MigrationConclusion(
                places,
                Gap.NONE,
                /* toProbe= */ List.of(),
                /* attempt= */ Optional.empty(),
                inferred.flatMap(MigrationConclusion::unconfirmed)
                        .filter(it -> places.get(it) == Place.HERE),
                /* suspectCopy= */ Optional.empty(),
                /* isDamaged= */ false);
    }

    /// Returns the conclusion that the VM is in doubt among its copies.
    private MigrationConclusion waiting(Node likely, List<Node> toProbe) {
        Map<Node, Place> places = inferredPlacesWithoutGuest();
        for (Node host : copies) places.put(host, host == likely ? Place.HERE : Place.POSSIBLY);
        return new MigrationConclusion(
                places,
                Gap.REPORT,
                toProbe,
                /* attempt= */ Optional.empty(),
                /* unconfirmed= */ Optional.empty(),
                /* suspectCopy= */ copies.stream()
                        .filter(it -> it != likely)
                        .filter(it -> inferredPlace(it).equals(Optional.of(Place.LEFTOVER)))
                        .findFirst(),
                /* isDamaged= */ false);
    }

    private Map<Node, Place> inferredPlacesWithoutGuest() {
        var places = new LinkedHashMap<Node, Place>();
        inferred.ifPresent(it -> places.putAll(it.places()));
        places.replaceAll((_, place) -> place == Place.HERE ? Place.NOT_HERE : place);
        return places;
    }

    /// Whether the host is an end of the uncertain migration. The inference gives no place to a source whose probe has failed.
    private boolean isEnd(Node host) {
        return inferredPlace(host).isPresent()
                || (inferred.isPresent()
                        && histories.migrations(vm.id()).stream()
                                .anyMatch(it -> it.isDenied() && it.leaves(host.name().value())));
    }

    private Optional<Place> inferredPlace(Node host) {
        return inferred.flatMap(it -> it.at(host));
    }

    /// No report is renewed during a stop, so the one that has caused the stop still counts.
    private Optional<DomainState> state(Node host) {
        return isPending(host, Task.STOP) && reports.wasLast(vm, host, INCOMPLETE)
                ? Optional.of(INCOMPLETE)
                : reports.current(vm, host);
    }

    private boolean says(Node host, DomainState state) {
        return state(host).equals(Optional.of(state));
    }

    private List<Node> saying(DomainState state) {
        return copies.stream().filter(it -> says(it, state)).toList();
    }

    private boolean areAllReported() {
        return copies.stream().allMatch(it -> state(it).isPresent());
    }

    private boolean isPending(Node host, Task task) {
        return entries(host).stream()
                .anyMatch(it -> it.isPending() && isOneTime(it) && it.is(task));
    }

    private List<HistoryEntry> entries(Node host) {
        return histories.entries(host.name().value(), vm.id());
    }
}
