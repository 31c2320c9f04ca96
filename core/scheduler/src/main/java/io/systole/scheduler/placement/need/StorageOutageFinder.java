package io.systole.scheduler.placement.need;

import io.systole.model.AnnotatedStepNumber.Note.MonitorRetry;
import io.systole.model.Behavior;
import io.systole.model.Task;
import io.systole.scheduler.facts.alarm.StorageAnswer;
import io.systole.scheduler.facts.alarm.StorageAnswer.Kind;
import io.systole.scheduler.facts.alarm.UnconfirmedFailure;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.FailedOperation;
import io.systole.scheduler.facts.situation.OperationHistory;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.storage.StorageOutage;
import io.systole.scheduler.facts.storage.StorageOutage.Stage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the [StorageOutage]s in a situation that was read as if there were none. *Storage* is an anonymous clone that has a known
/// storage agent, or that a VM must run with.
public final class StorageOutageFinder {
    /// How often a host must time out again, while another answers, before its failure counts. One repetition is not enough: the
    /// other host may have answered from its cache, or just when the storage came back.
    private static final int REPETITIONS = 2;

    private final Situation situation;
    private final Needs needs;

    private StorageOutageFinder(Situation situation) {
        this.situation = situation;
        this.needs = new Needs(Constraints.resolve(situation.inventory(), situation));
    }

    public static List<StorageOutage> find(Situation situation) {
        var options = situation.options();
        if (!situation.follows(Behavior.AWAIT_STORAGE)
                || options.storageWait().isZero()
                || options.isShutDown()
                || (!situation.quorate() && options.stopsWithoutQuorum())) return List.of();
        var suspects = new LinkedHashMap<String, Primitive>();
        Stream.concat(
                        situation.failedOperations().stream()
                                .filter(it ->
                                        it.entry().hasTimedOut() && it.entry().is(Task.MONITOR))
                                .map(FailedOperation::resource),
                        situation.unconfirmedFailures().stream()
                                .filter(UnconfirmedFailure::isRecent)
                                .map(UnconfirmedFailure::resource))
                .filter(it -> !it.isUnique() && !it.isBundled() && !it.isVm())
                .forEach(it -> suspects.putIfAbsent(it.baseId(), it));
        if (suspects.isEmpty()) return List.of();
        var finder = new StorageOutageFinder(situation);
        return suspects.values().stream()
                .filter(finder::isStorage)
                .flatMap(it -> finder.outageOf(it).stream())
                .toList();
    }

    private boolean isStorage(Primitive instance) {
        return instance.agent().isStorage()
                || situation.primitives().stream()
                        .filter(Primitive::isVm)
                        .flatMap(vm -> needs.of(vm).stream())
                        .anyMatch(it -> it.kind() == Need.Kind.COLOCATION && it.includes(instance));
    }

    private Optional<StorageOutage> outageOf(Primitive storage) {
        List<StorageAnswer> answers = answers(storage);
        boolean isEverywhere = answers.stream().allMatch(StorageAnswer::isSilent);
        var silent =
                answers.stream().filter(it -> isEverywhere || it.kind() == Kind.SILENT).toList();
        if (silent.isEmpty()) {
            boolean hasJustEnded =
                    answers.stream().anyMatch(it -> it.kind() == Kind.RETURNED)
                            || situation.unconfirmedFailures().stream()
                                    .filter(UnconfirmedFailure::isRecent)
                                    .anyMatch(
                                            it -> it.resource().baseId().equals(storage.baseId()));
            return latest(answers)
                    .filter(_ -> hasJustEnded)
                    .map(it -> outage(storage, Stage.ENDED, silent, it));
        }
        if (isConfirmed(silent, answers)) return Optional.empty();
        Instant until = latest(silent).orElseThrow().plus(situation.options().storageWait());
        Stage everywhere = situation.now().isBefore(until) ? Stage.WAITING : Stage.ASKING_LAST;
        return Optional.of(
                outage(storage, isEverywhere ? everywhere : Stage.ASKING, silent, until));
    }

    /// Whether the last repetition has timed out, too, or the silent hosts have a fault of their own.
    private static boolean isConfirmed(List<StorageAnswer> silent, List<StorageAnswer> all) {
        return silent.stream().anyMatch(it -> it.repetitions() == MonitorRetry.MAX_RETRIES)
                || (silent.stream().allMatch(it -> it.repetitions() >= REPETITIONS)
                        && all.stream().anyMatch(it -> it.kind() == Kind.ANSWERS));
    }

    private List<StorageAnswer> answers(Primitive storage) {
        var answers = new ArrayList<StorageAnswer>();
        for (Primitive instance : storage.top().primitives()) {
            var activity = situation.of(instance);
            if (!instance.baseId().equals(storage.baseId()) || activity.maintenance()) continue;
            for (OperationHistory history : situation.histories(instance)) {
                Node node = history.node();
                var entries = history.record().entries();
                if (!activity.active().contains(node) || entries.isEmpty()) continue;
                if (situation.of(node).isClean() && !situation.of(node).maintenance())
                    StorageAnswer.of(
                                    situation.inventory(),
                                    instance,
                                    node,
                                    entries,
                                    activity.failed())
                            .ifPresent(answers::add);
            }
        }
        return answers;
    }

    private static Optional<Instant> latest(List<StorageAnswer> answers) {
        return answers.stream().map(StorageAnswer::at).max(Comparator.naturalOrder());
    }

    private StorageOutage outage(
            Primitive storage, Stage stage, List<StorageAnswer> silent, Instant time) {
        return new StorageOutage(
                storage.baseId(),
                needs.usersOf(storage, situation.inventory()),
                stage,
                silent.stream().map(StorageAnswer::host).toList(),
                time);
    }
}
