package io.systole.hosts.chaos;

import static io.systole.hosts.cluster.Await.until;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.Recorder;
import io.systole.hosts.machine.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// Takes the status of an idle cluster at its word: shuts down what may be shut down, and loses what may be lost.
///
/// A statement that turns out to be untrue is an `AssertionError`.
final class StatusTrial {
    private final Cluster cluster;
    private final Daemons daemons;
    private final Recorder recorder;
    private final Random random;

    StatusTrial(Cluster cluster, Daemons daemons, Recorder recorder, long seed) {
        this.cluster = cluster;
        this.daemons = daemons;
        this.recorder = recorder;
        this.random = new Random(new Random(seed).nextLong());
    }

    /// Afterwards all hosts are members again.
    void run() {
        compareGuests();
        if (cluster.hosts().stream().anyMatch(cluster::isOnStandby)) tryShutdowns();
        else tryLosses();
        for (Host host : cluster.hosts()) host.boot();
        cluster.untilComplete();
    }

    /// Each guest is told as running exactly if it ticks, and where it does.
    private void compareGuests() {
        for (Answer reported : daemons.state().objects("resources")) {
            String guest = reported.text("id");
            if (!ChaosCluster.GUESTS.contains(guest)) continue;
            // A retry may begin at any time.
            if (reported.text("state").equals("migrating")) continue;
            String host = reported.text("state").equals("running") ? reported.text("host") : "";
            if (!host.equals(recorder.where(guest)))
                throw new AssertionError(
                        "%s ticks on '%s', but the status tells %s"
                                .formatted(guest, recorder.where(guest), reported));
        }
    }

    /// Of three hosts sometimes a second one is drained then: the quorum can spare only one.
    private void tryShutdowns() {
        List<Host> active =
                cluster.hosts().stream().filter(host -> !cluster.isOnStandby(host)).toList();
        for (Host host : cluster.hosts()) if (mayShutDown(host)) shutDown(host);
        if (active.size() > 1 && random.nextInt(3) == 0) {
            cluster.clearConstraints();
            cluster.standby(active.getLast());
            cluster.untilEmpty(active.getLast());
            cluster.untilIdle();
            if (mayShutDown(active.getLast())) shutDown(active.getLast());
        }
        for (Host host : cluster.hosts()) if (!host.isOn()) cluster.endStandby(host);
        cluster.untilIdle();
        loseIfHarmless(active.getFirst());
    }

    private boolean mayShutDown(Host host) {
        return daemons.state().objects("hosts").stream()
                .anyMatch(reported ->
                        reported.text("name").equals(host.name())
                                && reported.text("mayShutDown").equals("true"));
    }

    private void shutDown(Host host) {
        System.out.printf("  %s may be shut down, and is%n", host);
        var watch = cluster.watch();
        cluster.shutDown(host);
        cluster.untilIdle();
        var harm = new ArrayList<>(watch.interruptions());
        harm.addAll(watch.lostWithTheirHost());
        harm.addAll(watch.fencings());
        if (!harm.isEmpty())
            throw new AssertionError(
                    "%s was said to be free to shut down, but: %s".formatted(host, harm));
    }

    /// First without the host's fence device, then with the round's ban, then with nothing that speaks against it.
    private void tryLosses() {
        Host host = cluster.hosts().get(random.nextInt(cluster.hosts().size()));
        cluster.disable("fence-" + host);
        cluster.untilIdle();
        loseIfHarmless(host);
        cluster.enable("fence-" + host);
        cluster.untilIdle();
        if (loseIfHarmless(host)) return;
        cluster.clearConstraints();
        cluster.untilIdle();
        loseIfHarmless(host);
    }

    /// @return whether the status has allowed it
    private boolean loseIfHarmless(Host host) {
        Answer protection = daemons.state().object("protection");
        String reported = protection.text("level") + ": " + protection.text("reason");
        boolean mayLose =
                protection.text("level").equals("protected")
                        || protection.texts("mayLose").contains(host.name());
        System.out.printf("  \"%s\", so %s is %s%n", reported, host, mayLose ? "lost" : "spared");
        if (!mayLose) return false;

        // Fencing boots it, but the others have to do without it.
        host.run("chmod -x /etc/at-boot");
        host.cutPower();
        until("%s is fenced, after \"%s\"".formatted(host, reported), host::isOn);
        cluster.untilIdle();
        for (String guest : ChaosCluster.GUESTS)
            until(
                    "%s runs without %s, after \"%s\"".formatted(guest, host, reported),
                    () -> !recorder.where(guest).isEmpty());
        compareGuests();
        host.run("chmod +x /etc/at-boot; /etc/at-boot");
        return true;
    }
}
