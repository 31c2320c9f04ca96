package io.systole.scheduler.result.recovery;

import io.systole.model.Interval;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.PlanPaths;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.service.BootWait;
import io.systole.scheduler.facts.service.ServiceHealth;
import io.systole.scheduler.facts.situation.Situation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Applies `start-limit`: finds the starts of VMs that must wait, because enough VMs boot on their host or in the cluster. A VM boots
/// until its service check passes, or without one for `boot-time`.
final class BootQueue {

    private static final Duration BOOT_TIME = Duration.ofMinutes(1);

    private final Situation situation;
    private final Map<Primitive, Node> booting = new LinkedHashMap<>();
    private final Map<PlannedAction, BootWait> waiting = new LinkedHashMap<>();

    /// When the next running VM reaches the end of its `boot-time`.
    private Instant nextEnd = Instant.MAX;

    private BootQueue(Situation situation) {
        this.situation = situation;
    }

    /// Returns the starts that wait, and all that is ordered after them.
    ///
    /// @param deferred the actions that wait for something else
    static Map<PlannedAction, BootWait> of(
            ActionPlan plan, Situation situation, Set<PlannedAction> deferred) {
        var inventory = situation.inventory();
        if (!BootWait.isPossibleIn(inventory)) return Map.of();
        var queue = new BootQueue(situation);
        for (Primitive vm : inventory.primitives())
            if (vm.isVm() && situation.isServing(vm)) queue.noteBoot(vm);
        queue.admit(new PlanPaths(plan), deferred);
        if (!queue.waiting.isEmpty() && queue.nextEnd.isBefore(Instant.MAX))
            situation.changes().at(queue.nextEnd);
        return queue.waiting;
    }

    private void noteBoot(Primitive vm) {
        var activity = situation.of(vm);
        Node node = situation.currentNode(vm).orElseThrow();
        if (activity.startPending() || activity.health().serviceWait().isPresent())
            booting.put(vm, node);
        else if (vm.meta(ServiceHealth.CHECK).isEmpty())
            situation.histories(vm).stream()
                    .filter(it -> it.node() == node)
                    .flatMap(it -> it.entries().stream())
                    .filter(it -> it.is(Task.START) && it.succeeded())
                    .map(it -> Instant.ofEpochSecond(it.end()))
                    // A start far in the future comes from a wrong clock.
                    .filter(it ->
                            Duration.between(it, situation.now()).abs().compareTo(bootTime(vm)) < 0)
                    .forEach(it -> {
                        booting.put(vm, node);
                        nextEnd = Collections.min(List.of(nextEnd, it.plus(bootTime(vm))));
                    });
    }

    private Duration bootTime(Primitive vm) {
        return vm.meta("boot-time")
                .or(() -> situation.options().raw("boot-time"))
                .flatMap(Interval::parse)
                .map(it -> Duration.ofSeconds(it.roundedSeconds()))
                .orElse(BOOT_TIME);
    }

    /// A start and all that waits for it, with their highest priority.
    private record Boot(PlannedAction start, Set<PlannedAction> followers, int priority) {}

    /// A dependency has at least the priority and the followers of its dependant, so it has its turn first.
    private void admit(PlanPaths paths, Set<PlannedAction> deferred) {
        var boots = new ArrayList<Boot>();
        for (PlannedAction start : paths.chosen(it -> isBoot(it) && !deferred.contains(it))) {
            var followers = paths.withSuccessors(List.of(start));
            var priorities = followers.stream().filter(BootQueue::isBoot).mapToInt(this::priority);
            boots.add(new Boot(start, followers, priorities.max().orElseThrow()));
        }
        boots.sort(
                Comparator.comparingInt(Boot::priority)
                        .thenComparingInt(it -> it.followers().size())
                        .reversed());
        for (Boot boot : boots) {
            Primitive vm = boot.start().primitive().orElseThrow();
            Node node = boot.start().node().orElseThrow();
            if (waiting.containsKey(boot.start()) || booting.containsKey(vm)) continue;
            reached(node.attribute(BootWait.LIMIT), node::equals)
                    .or(() -> reached(situation.options().raw(BootWait.LIMIT), _ -> true))
                    .ifPresentOrElse(
                            wait -> boot.followers().forEach(it -> waiting.putIfAbsent(it, wait)),
                            () -> booting.put(vm, node));
        }
    }

    /// A VM that keeps crashing comes last, or it would take each turn.
    private int priority(PlannedAction start) {
        Primitive vm = start.primitive().orElseThrow();
        return situation.ownFailCount(vm, start.node().orElseThrow()) > UrgentActions.MAX_FAILURES
                ? Integer.MIN_VALUE
                : vm.priority();
    }

    /// Returns the wait if this limit is reached on these nodes. A value other than a positive number is no limit.
    private Optional<BootWait> reached(Optional<String> value, Predicate<Node> nodes) {
        int limit =
                value.map(String::strip)
                        .filter(it -> it.matches("\\d{1,9}"))
                        .map(Integer::parseInt)
                        .orElse(0);
        if (limit == 0) return Optional.empty();
        var vms =
                booting.entrySet().stream()
                        .filter(it -> nodes.test(it.getValue()))
                        .map(it -> it.getKey().plainName())
                        .toList();
        return vms.size() < limit ? Optional.empty() : Optional.of(new BootWait(vms, limit));
    }

    private static boolean isBoot(PlannedAction action) {
        return action.performs(Task.START) && action.isOf(Primitive::isVm);
    }
}
