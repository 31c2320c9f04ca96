package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.guest.migration.AbortPolicy;
import io.systole.model.GuestCapability;
import io.systole.model.GuestKind;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.migrationhistory.HiddenOperation;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.scheduler.placement.observe.RunningMigration.Obstacle;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The request of `systole cancel`, which ends a running or queued migration. `systoled` on the source host aborts a running
/// migration when it sees the changed CIB.
///
/// During a drain, the VM is recorded as cancelled on the drained host, and stays there. Otherwise the request to migrate is
/// replaced by one whose target is the source host.
///
/// @param origin where the VM was when the request was made
public record CancelMigration(String resource, Optional<NodeName> origin)
        implements ResourceRequest {
    public CancelMigration(String resource) {
        this(resource, Optional.empty());
    }

    @Override
    public Request madeIn(Element document) {
        return new CancelMigration(resource, source(document));
    }

    @Override
    public Element in(Element document, Instant now) {
        // A maintenance run must not move the resource back at its end either.
        return MaintenanceRun.withoutReturn(cancelled(document, now), movableUnit(document));
    }

    /// Returns the CIB in which the resource is to stay on the source of its migration.
    private Element cancelled(Element document, Instant now) {
        Optional<NodeName> drained = source(document).filter(it -> Drain.isOn(document, it));
        if (drained.isPresent())
            return Drain.cancel(
                    MigrationRule.end(document, movableUnit(document)),
                    drained.get(),
                    NameLookup.parts(document, resource));
        // Removing the request is not enough, because a queued migration may begin before this
        // change arrives. So the resource is requested to move to its source.
        return source(document)
                .map(it -> MigrationRule.begin(document, movableUnit(document), it, now))
                .orElse(document);
    }

    /// There is something to cancel if a migration runs, is due because of a drain or a request, or may run without a record.
    @Override
    public Optional<String> objection(Element document) {
        boolean isDueForDrain =
                source(document)
                        .filter(it ->
                                Drain.isOn(document, it)
                                        && !Drain.cancelled(document, it)
                                                .containsAll(NameLookup.parts(document, resource)))
                        .isPresent();
        boolean isRequested =
                MigrationRule.isUnderWay(document, movableUnit(document))
                        && source(document).isPresent();
        return runningDeparture(document).isPresent()
                        || isDueForDrain
                        || isRequested
                        || hiddenMigrations(document).findAny().isPresent()
                ? Optional.empty()
                : Optional.of(resource + " is not being migrated.");
    }

    /// Refuses if the migration can't be aborted, or if a pin would move the resource all the same.
    @Override
    public Optional<RequestRefusal> refusal(ChangePlan plan) {
        Snapshot cluster = plan.before();
        Element document = cluster.document();
        Optional<String> obstacle = runningDeparture(document).flatMap(it -> obstacle(it, plan));
        Optional<Hidden> hidden = possiblyCopying(cluster);
        if (hidden.isPresent()) {
            String vm = hidden.get().vm();
            NodeName host = hidden.get().host();
            Optional<GuestKind> kind =
                    cluster.observe().guestKind(vm).filter(it -> it.has(GuestCapability.ABORT));
            // If the source is the DC (`mayBeHiddenOn`), it may have erased the record itself and
            // still wait for the result, so systoled keeps supervising the migration. Otherwise the
            // DC has changed and waits for nothing, and only the operator can end the migration.
            if (kind.isPresent() && !AbortPolicy.mayBeHiddenOn(host, vm, document))
                return RequestRefusal.of(
                        "The new DC can't see whether %s is migrating. If it is, end that %s."
                                .formatted(vm, kind.get().tool().abortAdvice(host)));
            // Judge by the VM and its host, because this migration has no record.
            obstacle =
                    cluster.observe()
                            .abortObstacle(vm, host)
                            .map(Obstacle::reason)
                            .or(() -> pinObstacle(host, plan));
        }
        return obstacle.map(why ->
                        "The migration of %s can't be cancelled: %s.".formatted(resource, why))
                .flatMap(RequestRefusal::of);
    }

    @Override
    public List<String> notes(ChangePlan plan) {
        Element document = plan.before().document();
        return possiblyCopying(plan.before())
                .filter(it -> AbortPolicy.mayBeHiddenOn(it.host(), it.vm(), document))
                .map(it ->
                        "The CIB does not show whether %s is migrating, because a host has joined or the DC has changed. If it is, systoled on %s aborts the migration, unless systoled was restarted or the DC has changed since it began."
                                .formatted(it.vm(), it.host()))
                .stream()
                .toList();
    }

    /// A VM that may be migrating although the CIB does not show it. The DC has rewritten the VM's history on this host, and no
    /// operation has reported a result since.
    private record Hidden(String vm, NodeName host) {}

    private Stream<Hidden> hiddenMigrations(Element document) {
        var histories = OperationHistories.of(document);
        return NameLookup.parts(document, resource).stream()
                .flatMap(vm ->
                        ActiveOnHost.hosts(document, vm).stream().map(host -> new Hidden(vm, host)))
                .filter(it ->
                        HiddenOperation.isPossible(histories.entries(it.host().value(), it.vm())));
    }

    /// Returns a [Hidden] VM that the scheduler, too, considers to be possibly migrating.
    private Optional<Hidden> possiblyCopying(Snapshot cluster) {
        List<String> copying =
                cluster.observe().primitives().stream()
                        .filter(it -> it.migration() instanceof MigrationState.PossiblyCopying)
                        .map(PrimitiveState::id)
                        .toList();
        return hiddenMigrations(cluster.document())
                .filter(it -> copying.contains(it.vm()))
                .findFirst();
    }

    private Optional<String> obstacle(RecordedMigration attempt, ChangePlan plan) {
        Snapshot cluster = plan.before();
        var migration = cluster.observe().runningMigration(attempt.resource());
        if (migration.isEmpty()) return Optional.of("it is unclear how far it has come");
        var obstacle = AbortPolicy.obstacle(migration.get(), cluster);
        if (obstacle.isPresent()) return obstacle.map(Obstacle::reason);
        return pinObstacle(migration.get().source(), plan);
    }

    /// Returns an obstacle if `systoled` would not see the cancellation in the changed CIB. That happens to a pinned VM,
    /// which gets no request to move to its source.
    private Optional<String> pinObstacle(NodeName source, ChangePlan plan) {
        boolean isCancelled =
                NameLookup.parts(plan.changed(), resource).stream()
                        .anyMatch(it -> AbortPolicy.isCancelled(it, source, plan.changed()));
        return isCancelled
                ? Optional.empty()
                : Optional.of(
                        "it is pinned. Run `systole unpin %s` first"
                                .formatted(movableUnit(plan.changed())));
    }

    @Override
    public Progress progress(ClusterView view) {
        Element document = view.document();
        Optional<Progress> inDoubt = Progress.ofDoubt(view, resource);
        if (inDoubt.isPresent()) return inDoubt.get();
        if (MigrationRule.isUnderWay(document, movableUnit(document)) || !view.isSettled(resource))
            return new Progress.UnderWay("");
        Optional<NodeName> host = source(document);
        if (origin.isPresent() && host.isPresent() && !host.equals(origin))
            return new Progress.Blocked(
                    "The migration could not be cancelled: %s has left %s, and runs on %s."
                            .formatted(resource, origin.get(), host.get()));
        Progress running = StartResource.running(view, resource);
        Optional<NodeName> drained = host.filter(it -> Drain.isOn(document, it));
        return running instanceof Progress.Done(var sentence) && drained.isPresent()
                ? new Progress.Done(
                        "%s To move it after all: systole drain %s"
                                .formatted(sentence, drained.get()))
                : running;
    }

    @Override
    public String command() {
        return "systole cancel " + resource;
    }

    @Override
    public String continuationMessage() {
        return "systoled on its host aborts the migration. `systole status` shows where %s runs."
                .formatted(resource);
    }

    /// Returns the source of the running migration, or else the only host on which the resource is active.
    private Optional<NodeName> source(Element document) {
        return runningDeparture(document)
                .map(it -> new NodeName(it.source()))
                .or(() ->
                        Optional.of(ActiveOnHost.hosts(document, resource))
                                .filter(it -> it.size() == 1)
                                .map(List::getFirst));
    }

    private Optional<RecordedMigration> runningDeparture(Element document) {
        List<String> parts = NameLookup.parts(document, resource);
        return OperationHistories.of(document).migrations().stream()
                .filter(it -> it.isDeparture() && it.isPending() && parts.contains(it.resource()))
                .findFirst();
    }

    /// Returns the resource itself, or its group.
    private String movableUnit(Element document) {
        return NameLookup.movable(document).stream()
                .filter(it -> NameLookup.parts(document, it).contains(resource))
                .findFirst()
                .orElse(resource);
    }
}
