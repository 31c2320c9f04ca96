package io.systole.hosts.comparison;

import static io.systole.hosts.cluster.Await.pause;
import static io.systole.hosts.cluster.Await.until;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ConfigurationPart;
import io.systole.hosts.machine.Host;
import java.time.Duration;

/// What happens to vm1 of a [FaultCluster].
public enum Fault {
    FROZEN_LIBVIRT("libvirtd is frozen for longer than a monitor's timeout", 0),
    FALSE_ALARM("one monitor wrongly says \"not running\"", 0),
    HARMLESS_CHANGE("`migration_speed` is changed, then the host is drained", 0),
    FAILED_MIGRATION("the host is drained, and the first live migration fails", 0),
    FAILED_ARRIVAL("the VM has migrated, but its arrival is reported as failed", 0),
    LOST_COORDINATOR(
            "the coordinating host loses its power during a migration of 30 s between two others",
            0),
    FAILED_STOP("the host must be fenced, because a service can't be stopped", 0),
    DRAIN("the host is drained, and nothing fails", 0),
    KILLED_GUEST("the guest is killed", 2),
    FAILED_DEEP_CHECK("the guest runs, but its `monitor_scripts` keep failing", 2),
    OTHER_DOMAIN("`config` is changed and names another domain", 2),
    LOST_HOST("the host loses its power", 2);

    private final String words;
    private final int necessaryReboots;

    Fault(String words, int necessaryReboots) {
        this.words = words;
        this.necessaryReboots = necessaryReboots;
    }

    public int necessaryReboots() {
        return necessaryReboots;
    }

    @Override
    public String toString() {
        return words;
    }

    /// Returns when the cluster has begun to deal with it.
    public void play(FaultCluster on) {
        Cluster cluster = on.cluster();
        Host host = on.host();
        switch (this) {
            case FROZEN_LIBVIRT -> freezeLibvirt(cluster, host);
            case FALSE_ALARM ->
                    on.untilResult(
                            "monitor", 7, () -> cluster.nextTime("monitor", "vm1", "exit 7"));
            case HARMLESS_CHANGE -> {
                cluster.setParameter("vm1", "migration_speed", "500");
                cluster.untilIdle();
                on.drain();
            }
            case FAILED_MIGRATION -> {
                cluster.nextTime("migrate_to", "vm1", "exit 1");
                on.drain();
            }
            case FAILED_ARRIVAL -> {
                cluster.nextTime("migrate_from", "vm1", "exit 1");
                on.drain();
            }
            case LOST_COORDINATOR ->
                    // Pacemaker restarts nothing if the migration ends before the new DC plans.
                    on.duringMigration(
                            Duration.ofSeconds(30),
                            () -> on.untilFenced(cluster.coordinator()::cutPower));
            case FAILED_STOP -> failStop(on, host);
            case DRAIN -> on.drain();
            case KILLED_GUEST ->
                    on.untilResult(
                            "start",
                            0,
                            () ->
                                    host.run(
                                            "kill -KILL $(cat /run/libvirt/qemu/%s.pid)"
                                                    .formatted(on.guest())));
            case FAILED_DEEP_CHECK -> {
                cluster.nextTime("start", "vm1", "rm /shared/sick; \"$agent\" start");
                on.untilResult("start", 0, () -> host.run("touch /shared/sick"));
            }
            case OTHER_DOMAIN -> on.untilResult("start", 0, on::nameAnotherDomain);
            case LOST_HOST -> on.untilFenced(host::cutPower);
        }
    }

    private static void freezeLibvirt(Cluster cluster, Host host) {
        String timedOut = "(?i)Result of monitor operation for vm1 .*timed out";
        int before = cluster.logged(timedOut).size();
        host.run("kill -STOP $(cat /run/libvirtd.pid)");
        until(
                "the monitor times out",
                Duration.ofSeconds(1),
                () -> cluster.logged(timedOut).size() > before);
        pause(Duration.ofSeconds(5));
        host.run("kill -CONT $(cat /run/libvirtd.pid)");
    }

    private static void failStop(FaultCluster on, Host host) {
        Cluster cluster = on.cluster();
        cluster.add(ConfigurationPart.service("broken"));
        cluster.move("broken", host);
        cluster.untilOn("broken", host);
        cluster.untilIdle();
        cluster.eachTime("stop", "broken", "exit 1");
        on.untilFenced(() -> cluster.disable("broken"));
    }
}
