package io.systole.scheduler.result.recovery;

import io.systole.cib.Cib;
import io.systole.cib.status.DefinitionVersion;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.ImageClearance;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.OutdatedDisk;
import io.systole.model.GuestCapability;
import io.systole.model.GuestKind;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.PlanPaths;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Finds the actions that wait until a host has examined the images of a VM that has ended uncleanly; see [ImageClearance].
///
/// The examination needs a second, after the fencing or stop, and after the start of the storage. Only a later transition can start
/// the VM, so the slow operations of other VMs wait, too, unless those steps need them.
final class AwaitedImages {
    /// How long after its probes a host that has joined may take for its first report.
    private static final Duration FIRST_REPORT = Duration.ofSeconds(5);

    private final Situation situation;
    private final OperationHistories histories;
    private final PlanPaths paths;
    private final ImageClearance clearance;

    private AwaitedImages(ActionPlan plan, Situation situation) {
        this.situation = situation;
        paths = new PlanPaths(plan);
        Cib cib = situation.inventory().cib();
        histories = new OperationHistories(cib.status());
        clearance = new ImageClearance(cib.root(), histories);
    }

    /// @param deferred the actions that wait anyway
    static Set<PlannedAction> of(
            ActionPlan plan, Situation situation, Set<PlannedAction> deferred) {
        List<PlannedAction> starts =
                plan.chosen(it ->
                        it.performs(Task.START)
                                && !deferred.contains(it)
                                && (mayBeExamined(it) || it.isOf(AwaitedImages::hasNotedDisks)));
        return starts.isEmpty() ? Set.of() : new AwaitedImages(plan, situation).waitingFor(starts);
    }

    /// The start of such a VM is only planned just after a `CleanStop`.
    private static boolean hasNotedDisks(Primitive vm) {
        return vm.isUnique()
                && vm.agent().isLibvirtOrXen()
                && !OutdatedDisk.parse(vm.meta(OutdatedDisk.ATTRIBUTE).orElse("")).isEmpty();
    }

    /// Systole manages a definition only where `systoled` runs, so there a report may be yet to come.
    private static boolean mayBeExamined(PlannedAction start) {
        return start.isOf(vm ->
                GuestKind.of(vm.agent(), /* parameters= */ Map.of())
                                .filter(it -> it.has(GuestCapability.FOLLOWED_DISKS))
                                .isPresent()
                        && !(vm.top() instanceof Clone)
                        && (start.node()
                                        .flatMap(it -> it.attribute(ImageClearance.ATTRIBUTE))
                                        .isPresent()
                                || vm.meta(DefinitionVersion.ATTRIBUTE).isPresent()));
    }

    /// Whether the host may have joined just now: it has yet to probe the VM, or has just done so.
    private boolean awaitsFirstReport(Primitive vm, Node host) {
        if (!paths.chosen(it -> it.isProbe() && it.isOn(host) && it.isOf(vm::equals)).isEmpty())
            return true;
        for (HistoryEntry it : histories.entries(host.name().value(), vm.id())) {
            Instant probed = Instant.ofEpochSecond(it.lastChange());
            if (it.isProbe()
                    && Duration.between(probed, situation.now()).abs().compareTo(FIRST_REPORT)
                            < 0) {
                situation.changes().at(probed.plus(FIRST_REPORT));
                return true;
            }
        }
        return false;
    }

    private Set<PlannedAction> waitingFor(List<PlannedAction> starts) {
        List<PlannedAction> unexamined = starts.stream().filter(this::isUnexamined).toList();
        if (unexamined.isEmpty()) return Set.of();
        Set<PlannedAction> waiting = paths.withSuccessors(unexamined);
        List<Primitive> vms = unexamined.stream().flatMap(it -> it.primitive().stream()).toList();
        Predicate<PlannedAction> isSlow =
                it -> it.task().changesState() && it.isOf(vm -> vm.isVm() && !vms.contains(vm));
        Set<PlannedAction> needed =
                paths.withPredecessors(
                        paths.chosen(it ->
                                !waiting.contains(it)
                                        && !it.isPseudo()
                                        && !it.isOf(vm -> vm.isVm() && !vms.contains(vm))));
        waiting.addAll(
                paths.withSuccessors(
                        paths.chosen(
                                it -> isSlow.test(it) && !it.isPseudo() && !needed.contains(it))));
        return waiting;
    }

    private boolean isUnexamined(PlannedAction start) {
        Primitive vm = start.primitive().orElseThrow();
        Node host = start.node().orElseThrow();
        var activity = situation.of(vm);
        if (activity.startPending()) return false;
        if (hasNotedDisks(vm)) return true;
        if (host.attribute(ImageClearance.ATTRIBUTE).isEmpty())
            return !activity.isActive()
                    && clearance.isNeeded(vm.id())
                    && awaitsFirstReport(vm, host);
        if (activity.isActive())
            return (activity.failed() && clearance.isNeeded(vm.id()))
                    || activity.active().stream().anyMatch(it -> situation.of(it).unclean());
        if (!clearance.isNeeded(vm.id())) return false;
        return !ImageClearance.parse(host.attribute(ImageClearance.ATTRIBUTE).orElse(""))
                        .contains(clearance.entry(vm.id(), host.name()))
                || paths.withPredecessors(List.of(start)).stream()
                        .anyMatch(it ->
                                it.isOn(host)
                                        && (it.performs(Task.START) || it.performs(Task.PROMOTE))
                                        && it.isOf(storage -> storage.agent().isStorage()));
    }
}
