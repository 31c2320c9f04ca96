package io.systole.hosts.chaos;

import static io.systole.hosts.cluster.Await.pause;

import io.systole.hosts.cluster.CibManagerKiller;
import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Systoled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/// The events of half a minute, which depend only on the seed.
///
/// At most one host is lost, so the cluster keeps its quorum. Each drain must be able to end: so a ban comes together with a standby
/// only where three hosts stay up.
final class Round {
    /// How long a guest may be suspended at the end of its migration.
    static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    private static final int SECONDS = 25;

    private static final String ABORT_ALL =
            "pgrep -af '[x]l migrate ' | awk '{ print $(NF - 1) }' | while read -r vm; do "
                    + Systoled.asking("abort $vm")
                    + "; done";

    /// @param after    time since the beginning of the round
    /// @param injected whether it is a failure, not a change by the administrator
    record Event(Duration after, String sentence, boolean injected, Consumer<Cluster> action) {
        @Override
        public String toString() {
            return "%4.1f s  %s".formatted(after.toMillis() / 1000.0, sentence);
        }
    }

    private final Random random;
    private final List<String> hosts;
    private final List<Event> events = new ArrayList<>();

    private Round(long seed) {
        random = new Random(seed);
        hosts = ChaosCluster.hosts(seed);
    }

    /// The events, sorted by time.
    static List<Event> draw(long seed) {
        var round = new Round(seed);
        round.draw();
        round.suspicions(seed);
        round.aborts();
        round.events.sort(Comparator.comparing(Event::after));
        return List.copyOf(round.events);
    }

    private void draw() {
        random.nextInt(); // neighbouring seeds give similar first numbers
        int faults = 1 + random.nextInt(4);
        for (int i = 0; i < faults; i++) migrationFails();
        int seconds = random.nextInt(3) * 5;
        change(
                Duration.ZERO,
                "migrations take %d s".formatted(seconds),
                cluster -> cluster.migrationsTake(Duration.ofSeconds(seconds)));

        boolean aHostIsLost = random.nextBoolean();
        if (aHostIsLost) loseHost();
        boolean aHostIsSpare = !aHostIsLost && hosts.size() > 2;
        if (aHostIsSpare || (aHostIsLost ? random.nextBoolean() : random.nextInt(4) > 0)) {
            for (int i = random.nextInt(3); i >= 0; i--) drain();
        } else {
            ban();
        }
        if (aHostIsSpare) ban();
        for (int i = random.nextInt(4); i > 0; i--) move();
        for (int i = random.nextInt(3); i > 0; i--) killDaemon();
    }

    /// The guests take turns, because frequent alarms count as a failure.
    private void suspicions(long seed) {
        String guest = ChaosCluster.GUESTS.get(Math.floorMod(seed / 2, ChaosCluster.GUESTS.size()));
        if (random.nextInt(3) > 0)
            alarm(randomTime().dividedBy(2), guest, "exit 7", "says \"not running\"");
        else {
            alarm(Duration.ZERO, guest, "sleep 1000", "hangs");
            change(Duration.ofSeconds(45), "that monitor has timed out", _ -> {});
        }
        for (int i = 1 + random.nextInt(3); i > 0; i--) {
            String changed = any(ChaosCluster.GUESTS);
            String seconds = Integer.toString(5 + random.nextInt(8));
            change(
                    randomTime(),
                    "%s gets shutdown_timeout=%s".formatted(changed, seconds),
                    cluster -> cluster.setParameter(changed, "shutdown_timeout", seconds));
        }
    }

    /// A guest is suspended for a while at the end of its migration, so that an abort can come then, too.
    private void aborts() {
        long seconds = random.nextInt((int) LONGEST_PAUSE.toSeconds() + 1);
        change(
                Duration.ZERO,
                "the final pause of migrations takes %d s".formatted(seconds),
                cluster ->
                        cluster.hosts()
                                .getFirst()
                                .run("echo %d >/shared/suspension-seconds".formatted(seconds)));
        for (int i = 1 + random.nextInt(3); i > 0; i--)
            inject(
                    randomTime(),
                    "all running migrations are aborted",
                    cluster ->
                            cluster.hosts().stream()
                                    .filter(Host::isOn)
                                    .forEach(host -> host.attempt(ABORT_ALL)));
    }

    private void alarm(Duration after, String guest, String bash, String what) {
        inject(
                after,
                "the next monitor of %s %s".formatted(guest, what),
                cluster -> cluster.nextTime("monitor", guest, GuestFailure.unlessProbe(bash)));
    }

    private void migrationFails() {
        String guest = any(ChaosCluster.GUESTS);
        switch (random.nextInt(5)) {
            case 0 -> fault("migrate_to", guest, "exit 1", "fails");
            case 1 -> fault("migrate_to", guest, "sleep 5; exit 1", "fails after 5 s");
            case 2 ->
                    fault(
                            "migrate_to",
                            guest,
                            "\"$agent\" migrate_to; exit 1",
                            "is done, and reported as failed");
            case 3 -> fault("migrate_to", guest, "sleep 1000", "hangs");
            default ->
                    fault(
                            "migrate_from",
                            guest,
                            "exit 1",
                            "is done, and the arrival reported as failed");
        }
    }

    private void fault(String action, String guest, String bash, String what) {
        inject(
                Duration.ZERO,
                "the next migration of %s %s".formatted(guest, what),
                cluster -> cluster.nextTime(action, guest, bash));
    }

    /// Puts one host at a time in standby; the last one remains so.
    private void drain() {
        String name = any(hosts);
        change(
                randomTime(),
                name + " is put in standby, and no other host",
                cluster -> {
                    for (Host host : cluster.hosts()) {
                        if (host.name().equals(name)) cluster.standby(host);
                        else cluster.endStandby(host);
                    }
                });
    }

    private void move() {
        String resource = any(ChaosCluster.MOVABLE);
        String host = any(hosts);
        change(
                randomTime(),
                "%s is moved to %s".formatted(resource, host),
                cluster -> cluster.move(resource, cluster.host(host)));
    }

    private void ban() {
        String resource = any(ChaosCluster.MOVABLE);
        String host = any(hosts);
        change(
                randomTime(),
                "%s is banned from %s".formatted(resource, host),
                cluster -> cluster.ban(resource, cluster.host(host)));
    }

    /// Never the executor: without it the cluster can't tell what runs on the host, and rightly fences it.
    private void killDaemon() {
        String daemon = any(List.of("controller", "scheduler", "CIB manager"));
        String name = any(hosts);
        inject(
                randomTime(),
                "the %s on %s is killed".formatted(daemon, name),
                cluster -> {
                    Host host = cluster.host(name);
                    if (!host.isOn()) return;
                    switch (daemon) {
                        case "controller" -> host.attempt("pkill -KILL -x pacemaker-contr");
                        case "CIB manager" -> CibManagerKiller.kill(host);
                        default -> cluster.signalScheduler(host, "KILL");
                    }
                });
    }

    private void loseHost() {
        String name = any(hosts);
        String other = any(hosts.stream().filter(host -> !host.equals(name)).toList());
        switch (random.nextInt(3)) {
            case 0 ->
                    inject(
                            randomTime(),
                            name + " loses its power",
                            cluster -> cluster.host(name).cutPower());
            case 1 ->
                    inject(
                            randomTime(),
                            name + " loses its network",
                            cluster -> cluster.host(name).unplug());
            default -> {
                // While this lasts, Corosync finds no stable membership, and nothing can be
                // decided.
                int seconds = 3 + random.nextInt(8);
                inject(
                        randomTime(),
                        "for %d s nothing that %s sends reaches %s".formatted(seconds, name, other),
                        cluster -> loseTo(cluster.host(name), cluster.host(other), seconds));
            }
        }
    }

    private static void loseTo(Host host, Host other, int seconds) {
        host.loseTo(other);
        Thread.ofVirtual()
                .start(() -> {
                    pause(Duration.ofSeconds(seconds));
                    host.reach(other);
                });
    }

    private void change(Duration after, String sentence, Consumer<Cluster> action) {
        events.add(new Event(after, sentence, false, action));
    }

    private void inject(Duration after, String sentence, Consumer<Cluster> action) {
        events.add(new Event(after, sentence, true, action));
    }

    private Duration randomTime() {
        return Duration.ofMillis(500L * (2 + random.nextInt(2 * SECONDS)));
    }

    private String any(List<String> names) {
        return names.get(random.nextInt(names.size()));
    }
}
