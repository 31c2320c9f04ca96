package io.systole.scheduler.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.OperationHistories;
import io.systole.model.Behavior;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.migrationhistory.MigrationState;
import io.systole.scheduler.migrationhistory.MigrationStatus;
import io.systole.scheduler.migrationhistory.RunningReport;
import io.systole.scheduler.situation.RecoveryNeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Compares the histories of a VM with what the hypervisors report, and corrects where it counts as running.
record StrayGuests(SituationBuilder builder, OperationHistories status, HostFacts facts) {

    /// @param host        where it counts as running
    /// @param isProbeDue  the agent there should be able to find it now
    record Finding(Node host, List<RunningReport> reports, boolean isProbeDue) {}

    /// Empty if the histories explain all reports, or will do so when a migration or its probes have ended.
    Optional<Finding> find(Primitive vm, MigrationStatus known) {
        List<RunningReport> reports = facts.running(vm);
        var activity = builder.of(vm);
        if (reports.isEmpty()
                || !builder.inventoryBuilder.policy().has(Behavior.RESPECT_STRAY_GUESTS)
                || !activity.managed
                || resolvesItself(known)) return Optional.empty();
        List<Node> recorded =
                known.state() instanceof MigrationState.Unseen ? List.of() : activity.active;
        var unexplained = reports.stream().filter(it -> !isExplained(vm, it, recorded)).toList();
        if (unexplained.isEmpty()) return Optional.empty();

        Optional<Node> home =
                recorded.stream()
                        .filter(it -> !activity.failed && !builder.of(it).isLost())
                        .filter(it -> unexplained.stream().noneMatch(report -> report.host() == it))
                        .findFirst();
        if (home.isPresent()
                && !Stream.concat(home.stream(), reports.stream().map(RunningReport::host))
                        .allMatch(facts::canWait)) return Optional.empty();
        reports.forEach(it -> builder.inventoryBuilder.ruleChanges().at(it.fact().expiry()));

        RunningReport stray = unexplained.getFirst();
        // A probe that finds a second copy has both restarted, even if the first has only not been
        // stopped yet.
        boolean isProbeDue =
                reports.size() == 1
                        && activity.active.stream().allMatch(it -> it == stray.host())
                        && !stray.fact().isHidden()
                        && !isProbedSince(vm, stray);
        Node host = home.orElse(stray.host());
        countAsRunning(vm, host, reports);
        return Optional.of(new Finding(host, reports, isProbeDue));
    }

    private static boolean resolvesItself(MigrationStatus known) {
        return known.state().isInDoubt()
                ? !(known.state() instanceof MigrationState.Unseen)
                : known.decidesNode() && known.state().route().isPresent();
    }

    /// A failure may date from when the agent could not find the guest.
    private boolean isExplained(Primitive vm, RunningReport report, List<Node> recorded) {
        return !report.fact().isHidden()
                && recorded.contains(report.host())
                && (!builder.of(vm).failed || isProbedSince(vm, report));
    }

    private boolean isProbedSince(Primitive vm, RunningReport report) {
        return status.entries(report.host().name().value(), vm.id()).stream()
                .filter(HistoryEntry::isProbe)
                .anyMatch(it ->
                        it.isCompleted()
                                && it.lastChange() >= report.fact().seen().getEpochSecond());
    }

    /// What has failed on another host is stopped there, unless that hypervisor runs it.
    private void countAsRunning(Primitive vm, Node host, List<RunningReport> reports) {
        var activity = builder.of(vm);
        var recorder = new ActivityRecorder(builder);
        for (Node other : new ArrayList<>(activity.active)) {
            if (other == host) continue;
            recorder.remove(vm, builder.of(other));
            if (activity.failed
                    && builder.of(other).isClean()
                    && !activity.danglingSources.contains(other))
                activity.danglingSources.add(other);
        }
        reports.forEach(it -> activity.danglingSources.remove(it.host()));
        builder.findings.removeIf(
                it -> it instanceof RecoveryNeed.StopWanted stop && stop.resource() == vm);
        activity.halfDone = Optional.empty();
        activity.failed = false;
        activity.stopToRecover = false;
        activity.role = activity.activeRole();
        recorder.add(vm, builder.of(host), false);
    }
}
