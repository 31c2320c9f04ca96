package io.systole.hosts.chaos;

import static io.systole.hosts.cluster.Await.atMost;
import static io.systole.hosts.cluster.Await.pause;
import static io.systole.hosts.cluster.Await.until;

import io.systole.hosts.chaos.Round.Event;
import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.GuestStay;
import io.systole.hosts.cluster.LogLine;
import io.systole.hosts.cluster.Operation;
import io.systole.hosts.cluster.Recorder;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Plays round after round on one cluster, and checks what was observed from outside against the promises.
///
/// After a broken promise the hosts' logs are saved, and unless it was only an untrue event, the next round gets a new cluster.
public final class Chaos {
    private static final String LEFT_OUT = "Systole leaves out steps";

    private final List<String> findings = new ArrayList<>();
    private final Score score = new Score();

    /// @param seed the one of the first round, which also decides on the number of hosts
    /// @param time after which no new round begins. Its second half is played with the other number of hosts.
    /// @return broken promises, each with its seed and the directory of its logs
    public static List<String> play(long seed, Duration time) throws IOException {
        var chaos = new Chaos();
        chaos.rounds(seed, time.dividedBy(2));
        if (time.isPositive()) chaos.rounds(seed + 1, time.dividedBy(2));
        System.out.println(chaos.score);
        return chaos.findings;
    }

    private void rounds(long first, Duration time) throws IOException {
        Instant end = Instant.now().plus(time);
        long seed = first;
        do {
            try (var cluster = ChaosCluster.start(seed);
                    var daemons = new Daemons(cluster)) {
                boolean isUsable;
                do {
                    isUsable = round(cluster, daemons, seed);
                    seed += 2;
                } while (isUsable && Instant.now().isBefore(end));
            }
        } while (Instant.now().isBefore(end));
    }

    private boolean round(Cluster cluster, Daemons daemons, long seed) {
        daemons.startMissing();
        System.out.printf(
                "%nround -Dseed=%d, %d hosts, from %s%n",
                seed, cluster.hosts().size(), Instant.now());
        var problems = new ArrayList<String>();
        var untruths = new ArrayList<String>();
        int fencings = cluster.power().fencings().size();
        Instant begin = Instant.now();
        var watch = cluster.watch();
        Optional<GuestFailure> failure = Optional.empty();
        try (Recorder recorder = cluster.record()) {
            try {
                for (Event event : Round.draw(seed)) execute(cluster, event, begin);
                settle(cluster, daemons);
                new StatusTrial(cluster, daemons, recorder, seed).run();
                restore(cluster, recorder);
                failure = Optional.of(GuestFailure.play(cluster, seed));
                score.failures++;
                untilAllRun(recorder);
                untruths.addAll(untrueNarration(cluster, daemons, recorder, begin));
                for (String action : cluster.stockActions())
                    problems.add("Pacemaker's own scheduler, if it took over, would do: " + action);
            } catch (AssertionError | IllegalStateException e) {
                problems.add(e.getMessage());
            }
            problems.addAll(watch.storageTaken());
            problems.addAll(harmfulPlans(cluster, begin));
            problems.addAll(recorder.contradictions());
            problems.addAll(interruptions(cluster, recorder, failure));
            problems.addAll(new RecoveryJudge(cluster, Outage.in(recorder.stays())).findings());
            problems.addAll(failedStarts(cluster, begin));
            score.rounds++;
            score.migrations += migrations(recorder);
            score.fencings += cluster.power().fencings().size() - fencings;
            score.hostDeaths +=
                    cluster.hosts().stream()
                            .flatMap(host -> host.powerCuts().stream())
                            .filter(begin::isBefore)
                            .count();
        }
        boolean isUsable = problems.isEmpty();
        problems.addAll(untruths);
        if (problems.isEmpty()) return true;
        Path records = cluster.save("chaos-" + seed);
        problems.forEach(problem -> System.out.println("  BROKEN: " + problem));
        findings.add("-Dseed=%d (%s): %s".formatted(seed, records, String.join("; ", problems)));
        return isUsable;
    }

    private void execute(Cluster cluster, Event event, Instant begin) {
        Duration left = Duration.between(Instant.now(), begin.plus(event.after()));
        if (left.isPositive()) pause(left);
        System.out.println("  " + event);
        if (event.injected()) score.failures++;
        retry(event.sentence(), () -> event.action().accept(cluster));
    }

    /// After all repairs, the host in standby must be drained.
    private static void settle(Cluster cluster, Daemons daemons) {
        bootForgottenHosts(cluster);
        retry("all is repaired", cluster::repair);
        untilAllAreBack(cluster, daemons);
        // A host that was cut off may be fenced only now. When it joins, its CIB can replace
        // changes that were made meanwhile.
        cluster.untilIdle();
        untilAllAreBack(cluster, daemons);
        for (Host host : cluster.hosts()) if (cluster.isOnStandby(host)) cluster.untilEmpty(host);
        cluster.untilIdle();
    }

    /// If the only other host's CIB manager is killed just when a host loses its power, that host is not fenced, and so not booted.
    private static void bootForgottenHosts(Cluster cluster) {
        for (Host host : cluster.hosts()) {
            if (cluster.hosts().size() > 2
                    || atMost(Duration.ofMinutes(1), host::isOn)
                    || !cluster.hasForgotten(host)) continue;
            System.out.printf("  Pacemaker has forgotten %s, which is switched on by hand%n", host);
            host.boot();
        }
    }

    private static void untilAllAreBack(Cluster cluster, Daemons daemons) {
        until("all hosts are on", () -> cluster.hosts().stream().allMatch(Host::isOn));
        cluster.untilComplete();
        daemons.startMissing();
    }

    /// Without standby, moves and bans, all guests must run.
    private static void restore(Cluster cluster, Recorder recorder) {
        retry("moves and bans are removed", cluster::clearConstraints);
        for (Host host : cluster.hosts())
            retry("no host is on standby", () -> cluster.endStandby(host));
        cluster.untilIdle();
        untilAllRun(recorder);
    }

    private static void untilAllRun(Recorder recorder) {
        for (String guest : ChaosCluster.GUESTS)
            until(guest + " runs", () -> !recorder.where(guest).isEmpty());
    }

    /// Pacemaker's tools fail while the host they run on is starting, or while the cluster has no coordinator.
    private static void retry(String what, Runnable action) {
        until(
                what,
                () -> {
                    try {
                        action.run();
                        return true;
                    } catch (IllegalStateException _) {
                        return false;
                    }
                });
    }

    private List<String> untrueNarration(
            Cluster cluster, Daemons daemons, Recorder recorder, Instant begin) {
        Answer history = daemons.history();
        var news = daemons.news();
        var judge = new NarrationJudge(cluster, begin);
        news.forEach(judge::judgeNews);
        judge.judgeHistory(history, recorder.stays());
        score.statements += judge.judged();
        return judge.untrue();
    }

    private List<String> interruptions(
            Cluster cluster, Recorder recorder, Optional<GuestFailure> failure) {
        List<Outage> outages = Outage.in(recorder.stays());
        var judge = new OutageJudge(cluster, outages);
        var avoidable = new ArrayList<String>();
        for (Outage outage : outages) {
            score.interruptions++;
            judge.reason(outage)
                    .or(() ->
                            failure.filter(it -> it.explains(outage))
                                    .map(it -> it.guest() + " had to be started anew"))
                    .ifPresentOrElse(
                            reason -> System.out.println("  " + outage + ": " + reason),
                            () -> avoidable.add(outage.toString()));
        }
        return avoidable;
    }

    /// The daemon's check of each plan is a last defence, which must never be needed.
    private static List<String> harmfulPlans(Cluster cluster, Instant begin) {
        return cluster.logged(LEFT_OUT).stream()
                .filter(line -> line.at().isAfter(begin))
                .map(LogLine::text)
                .toList();
    }

    /// No start is made to fail. If one does, the disk was in use, because the guest ran elsewhere, or it was not mounted.
    private static List<String> failedStarts(Cluster cluster, Instant begin) {
        return cluster.operations().stream()
                .filter(operation -> operation.at().isAfter(begin))
                .filter(operation -> operation.action().equals("start"))
                .filter(operation -> operation.hasEnded() && operation.exitCode() != 0)
                .map(Operation::toString)
                .toList();
    }

    private static long migrations(Recorder recorder) {
        return recorder.stays().values().stream()
                .mapToLong(stays ->
                        stays.size() - stays.stream().map(GuestStay::boot).distinct().count())
                .sum();
    }

    private static final class Score {
        int rounds;
        long migrations;
        int failures;
        long hostDeaths;
        int fencings;
        int interruptions;
        int statements;

        @Override
        public String toString() {
            return "%n%d rounds: %d live migrations, %d failures injected, %d hosts lost power, %d of them fenced; %d guests interrupted; %d told events judged"
                    .formatted(
                            rounds,
                            migrations,
                            failures,
                            hostDeaths,
                            fencings,
                            interruptions,
                            statements);
        }
    }
}
