package io.systole.hosts.benchmark;

import static io.systole.hosts.cluster.Await.pause;
import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.ConfigurationPart;
import io.systole.hosts.cluster.Operation;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Recorder;
import io.systole.hosts.cluster.Scheduler;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Systoled;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// How long a guest is down after a crash, from its death to its first output, beside Pacemaker's scheduler and beside a plain
/// start. Its monitor runs every 30 s. Both clusters get the same kills, at random moments.
@RealHosts({GUESTS, LIBVIRT, SYSTEMD})
@Timeout(60 * 60)
class CrashBenchmark {
    private static final String VM = "web";
    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final int KILLS = Integer.getInteger("kills", 10);
    private static final int PLAIN_STARTS = Math.min(KILLS, 3);
    private static final long SEED = Long.getLong("systole.random.seed", System.nanoTime());

    /// @param process a line of bash that prints the id of the guest's process
    private record Subject(ConfigurationPart vm, String process) {}

    @Test
    void underLibvirt() throws Exception {
        compare(
                new Subject(
                        ConfigurationPart.domain(VM).withParameter("force_stop", "true"),
                        "cat /run/libvirt/qemu/%s.pid".formatted(VM)));
    }

    @Test
    void underXl() throws Exception {
        compare(new Subject(ConfigurationPart.guest(VM), "cat /run/xl/*.pid"));
    }

    private static void compare(Subject subject) throws Exception {
        System.out.println("-Dsystole.random.seed=" + SEED);
        try (var beside = Executors.newSingleThreadExecutor()) {
            var stock = beside.submit(() -> play(Scheduler.STOCK, subject));
            double mean = play(Scheduler.SYSTOLE, subject);
            System.out.printf("%.0f %% of Pacemaker's mean%n", 100 * mean / stock.get());
        }
    }

    /// Returns the times from a monitor to the kill. Each lies in another part of the interval, so that a few kills give a fair mean.
    private static List<Duration> moments() {
        var random = new Random(SEED);
        var moments = new ArrayList<Duration>();
        for (int i = 0; i < KILLS; i++)
            moments.add(
                    Duration.ofMillis(
                            (long) (INTERVAL.toMillis() * (i + random.nextDouble()) / KILLS)));
        Collections.shuffle(moments, random);
        return moments;
    }

    /// Saves the hosts' logs under the scheduler's name, because both clusters would otherwise use one directory.
    ///
    /// @return the mean downtime in seconds
    private static double play(Scheduler scheduler, Subject subject) throws IOException {
        String[] names = {"xen1", "xen2"};
        var daemons = new ArrayList<Systoled>();
        try (Cluster cluster = ClusterSetup.of(names).scheduler(scheduler, names).start();
                Recorder recorder = cluster.record()) {
            cluster.hosts().forEach(Host::enableLibvirt);
            if (scheduler == Scheduler.SYSTOLE)
                cluster.hosts().forEach(it -> daemons.add(Systoled.on(it)));
            until(
                    "the daemons follow the cluster",
                    () -> daemons.stream().allMatch(Systoled::isConnected));
            cluster.add(subject.vm().withMonitorEvery(INTERVAL.toSeconds() + "s"));

            var plain = new DoubleSummaryStatistics();
            for (int i = 0; i < PLAIN_STARTS; i++) plain.accept(plainStart(cluster, recorder));
            var down = new DoubleSummaryStatistics();
            for (Duration moment : moments()) {
                double seconds = crash(cluster, recorder, subject, moment);
                System.out.printf(
                        "%s: killed %.1f s after a monitor, down for %.1f s%n",
                        scheduler, moment.toMillis() / 1000.0, seconds);
                down.accept(seconds);
            }
            System.out.printf(
                    "%s: down for %.1f s (%.1f to %.1f); a plain start takes %.1f s (%.1f to %.1f)%n",
                    scheduler,
                    down.getAverage(),
                    down.getMin(),
                    down.getMax(),
                    plain.getAverage(),
                    plain.getMin(),
                    plain.getMax());
            cluster.save("CrashBenchmark-" + scheduler);
            assertEquals(List.of(), recorder.contradictions());
            return down.getAverage();
        } finally {
            daemons.forEach(Systoled::close);
        }
    }

    /// Returns the seconds from the call of the agent to the guest's first output.
    private static double plainStart(Cluster cluster, Recorder recorder) {
        cluster.disable(VM);
        until("it has stopped", () -> cluster.where(VM).isEmpty());
        int before = cluster.boots(VM);
        cluster.enable(VM);
        Instant booted = awaitBoot(cluster, recorder, before);
        return seconds(last(cluster, "start", /* hasEnded= */ false), booted);
    }

    /// Returns the seconds from the kill to the guest's first output.
    private static double crash(
            Cluster cluster, Recorder recorder, Subject subject, Duration moment) {
        int before = cluster.boots(VM);
        Host host = cluster.host(cluster.where(VM));
        pause(
                Duration.between(
                        Instant.now(),
                        last(cluster, "monitor", /* hasEnded= */ true).plus(moment)));
        String millis =
                host.run("pid=$(%s); date +%%s%%3N; kill -KILL $pid".formatted(subject.process()));
        Instant death = Instant.ofEpochMilli(Long.parseLong(millis.strip()));
        return seconds(death, awaitBoot(cluster, recorder, before));
    }

    /// Waits until the guest has booted again and has been monitored, and returns when its first output was read.
    private static Instant awaitBoot(Cluster cluster, Recorder recorder, int bootsBefore) {
        until(
                "it boots",
                () ->
                        recorder.stays().getOrDefault(VM, List.of()).stream()
                                .anyMatch(it -> it.boot() > bootsBefore));
        Instant booted = recorder.stays().getOrDefault(VM, List.of()).getLast().from();
        until(
                "it is monitored again",
                () ->
                        last(cluster, "monitor", /* hasEnded= */ true)
                                .isAfter(last(cluster, "start", /* hasEnded= */ false)));
        return booted;
    }

    private static Instant last(Cluster cluster, String action, boolean hasEnded) {
        return cluster.operations().stream()
                .filter(it -> it.is(action, VM) && it.hasEnded() == hasEnded)
                .map(Operation::at)
                .toList()
                .getLast();
    }

    private static double seconds(Instant from, Instant until) {
        return Duration.between(from, until).toMillis() / 1000.0;
    }
}
