package io.systole.random.simulation;

import io.systole.cib.status.OperationHistories;
import io.systole.cib.xml.CibReader;
import io.systole.model.ExitCode;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.random.simulation.Event.Kind;
import io.systole.simulated.AgentCall;
import io.systole.simulated.Fault;
import io.systole.simulated.Fault.Done;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// One run of a [Search]. A fault may strike at each migration step, stop and probe of the victim: as the outcome of the call, or as
/// an event during it. An event may also come while the cluster waits between two plans.
final class SearchRun {
    /// @param choices by the number of the point, which of its faults strikes
    /// @param plans   those before the last of these points
    record Branch(Map<Integer, Integer> choices, List<JudgedCluster.Plan> plans) {
        static final Branch UNDISTURBED = new Branch(Map.of(), List.of());
    }

    private static final NodeName SOURCE = new NodeName("n1");
    private static final NodeName TARGET = new NodeName("n2");
    private static final NodeName BYSTANDER = new NodeName("n3");
    private static final Fault FAILS = new Fault.Fails(Done.NOTHING);
    private static final List<Fault> OF_DEPARTURE =
            List.of(
                    FAILS,
                    new Fault.Fails(Done.EVERYTHING),
                    new Fault.Fails(Done.COPY_LEFT),
                    new Fault.Fails(Done.CRASHED),
                    new Fault.Hangs(),
                    new Fault.Slow(Duration.ofSeconds(60)));

    private final Setting setting;
    private final Branch branch;
    private final Predicate<Fingerprint> isNew;
    private final JudgedCluster judged;
    private final SimulatedCluster cluster;
    private final List<Branch> branches = new ArrayList<>();
    private String departure = "";
    private int points;
    private int struck;
    private boolean isExposed;
    private boolean hasCallBegun;
    private boolean hasArrivalBeenRecorded;
    private boolean wasUndetectable;

    SearchRun(Setting setting, Branch branch, Predicate<Fingerprint> isNew) {
        this.setting = setting;
        this.branch = branch;
        this.isNew = isNew;
        judged = new JudgedCluster(setting.configuration(), 0, this::outcome);
        judged.reuse(branch.plans());
        cluster = judged.cluster();
    }

    Script script() {
        return judged.script();
    }

    /// The runs with one more fault, after the last of this one.
    List<Branch> branches() {
        return branches;
    }

    boolean wasUndetectable() {
        return wasUndetectable;
    }

    /// @throws Finding if a promise is broken
    void run() {
        while (judged.step() != JudgedCluster.Progress.AT_REST) {}
        setting.events().forEach(judged::apply);
        isExposed = true;
        try {
            if (!reachesNewRest()) return;
            // The whole status costs more than the rest of a run.
            if (struck < 2) judged.judgeAtRest();
            isExposed = false;
            if (lacksXml()) {
                judged.apply(Kind.RESTORE_XML, setting.victim(), TARGET);
                if (isOnTime() && cluster.running().runs(setting.victim(), TARGET)) {
                    judged.apply(Kind.WAIT, 60_000);
                    judged.apply(Kind.EXPECT_CONTROL, setting.victim());
                }
                judged.apply(Kind.CLEAN_UP, setting.victim());
            }
            judged.apply(Kind.BOOT_ALL);
            judged.apply(Kind.RECOVER);
            judged.apply(Kind.EXPECT_DRAINS);
            judged.apply(Kind.EXPECT_SERVICE);
        } catch (Finding finding) {
            // Nothing tells of a guest on a host without its XML, once another fault has erased the
            // migration.
            wasUndetectable =
                    lacksXml()
                            && !isOnTime()
                            && struck > 0
                            && (!hasArrivalBeenRecorded
                                    || judged.player().hasPausedCopy(setting.victim()));
            if (!wasUndetectable) throw finding;
        }
    }

    private boolean reachesNewRest() {
        int transitions = cluster.transitions();
        while (judged.step() != JudgedCluster.Progress.AT_REST) {
            if (cluster.hosts().stream().noneMatch(SimulatedHost::isUp)
                    && cluster.nextEvent().equals(cluster.now())) judged.apply(Kind.BOOT_ALL);
            boolean hasDecided = cluster.transitions() > transitions;
            transitions = cluster.transitions();
            if (hasDecided) {
                if (lacksXml()) noteArrival();
                if (isBeyondLastFault() && !isNew.test(Fingerprint.of(judged, departure)))
                    return false;
            }
            if (hasCallBegun || (hasDecided && cluster.isIdle()))
                choose(events()).ifPresent(judged::apply);
            hasCallBegun = false;
        }
        return !isBeyondLastFault() || isNew.test(Fingerprint.of(judged, departure));
    }

    /// Whether the CIB shows that the victim has gone to n2, and the scheduler can ask that host about it.
    private void noteArrival() {
        var histories = new OperationHistories(CibReader.fromTree(cluster.document()).status());
        hasArrivalBeenRecorded =
                !cluster.running().runs(setting.victim(), TARGET)
                        || histories.migrations(setting.victim()).stream()
                                .filter(it -> it.goesTo(TARGET.value()))
                                .anyMatch(it ->
                                        it.isDeparture()
                                                ? it.entry().succeeded()
                                                        && !judged.health()
                                                                .disturbed
                                                                .contains(new NodeName(it.host()))
                                                : it.entry().exitCode() == ExitCode.NOT_INSTALLED);
    }

    private boolean lacksXml() {
        return setting.lacksXml();
    }

    private boolean isOnTime() {
        return setting.facts() == Setting.Facts.ON_TIME
                || (setting.facts() == Setting.Facts.STALE && !judged.health().hasStaleFacts);
    }

    private boolean isBeyondLastFault() {
        return struck == branch.choices().size();
    }

    private Optional<Fault> outcome(AgentCall call, NodeName host) {
        if (!isExposed || !call.resource().equals(setting.victim()) || call.recurs())
            return Optional.empty();
        // Its many attempts would make too many runs with all kinds of faults.
        if (setting.variant() == Setting.Variant.INCOMPATIBLE)
            return choose(
                    call.is(Task.MIGRATE_TO) && !call.partner().equals(Optional.of(TARGET))
                            ? List.of(FAILS)
                            : List.of());
        if (lacksXml() && host.equals(TARGET)) {
            // The agent ends before anything else can go wrong.
            hasCallBegun = true;
            return Optional.empty();
        }
        List<Fault> faults =
                switch (call.action()) {
                    case Task.MIGRATE_TO -> OF_DEPARTURE;
                    case Task.MIGRATE_FROM -> List.of(FAILS, new Fault.Fails(Done.CRASHED));
                    case Task.STOP, Task.MONITOR -> List.of(FAILS);
                    default -> List.of();
                };
        hasCallBegun |= !faults.isEmpty();
        Optional<Fault> fault = choose(faults);
        if (call.is(Task.MIGRATE_TO)) departure = Outcome.of(fault);
        return fault;
    }

    private List<Event> events() {
        if (setting.variant() == Setting.Variant.INCOMPATIBLE) return List.of();
        var events = new ArrayList<Event>();
        List<SimulatedHost> up = cluster.hosts().stream().filter(SimulatedHost::isUp).toList();
        for (SimulatedHost host : up)
            if (up.stream()
                    .anyMatch(it -> it != host && !judged.health().leaving.contains(it.name())))
                events.add(Event.of(Kind.LOSE_POWER, host.name()));
        for (SimulatedHost host : up)
            if (up.size() > 2
                    && host.name().equals(TARGET)
                    && !judged.health().leaving.contains(TARGET))
                events.add(Event.of(Kind.SHUT_DOWN, TARGET));
        cluster.coordinator().ifPresent(dc -> events.add(Event.of(Kind.KILL_CONTROLLER, dc)));
        // A restarted controller joins again, and so does the DC.
        if (up.size() > 2 && cluster.coordinator().filter(SOURCE::equals).isPresent())
            events.add(Event.of(Kind.KILL_CONTROLLER, BYSTANDER));
        if (cluster.running().host(setting.victim()).isPresent())
            events.add(Event.of(Kind.CRASH, setting.victim()));
        events.add(Event.of(Kind.CLEAN_UP, setting.victim()));
        if (setting.variant() == Setting.Variant.SUPERVISED && !setting.victim().equals("db"))
            events.add(Event.of(Kind.CRASH, "db"));
        if (setting.facts() == Setting.Facts.STALE && !judged.health().hasStaleFacts)
            events.add(Event.of(Kind.FREEZE_FACTS, TARGET));
        if (judged.player().abortable(setting.victim()).isPresent())
            for (Kind abort : List.of(Kind.ABORT, Kind.ABORT_TOO_LATE))
                events.add(Event.of(abort, setting.victim()));
        return List.copyOf(events);
    }

    private <T> Optional<T> choose(List<T> faults) {
        int point = points++;
        Integer chosen = branch.choices().get(point);
        if (chosen != null) {
            struck++;
            return Optional.of(faults.get(chosen));
        }
        if (!isBeyondLastFault()) return Optional.empty();
        var plans = judged.plans();
        for (int fault = 0; fault < faults.size(); fault++) {
            var choices = new HashMap<>(branch.choices());
            choices.put(point, fault);
            branches.add(new Branch(choices, plans));
        }
        return Optional.empty();
    }
}
