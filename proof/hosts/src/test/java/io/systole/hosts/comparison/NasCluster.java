package io.systole.hosts.comparison;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.domain;
import static io.systole.hosts.cluster.ConfigurationPart.order;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.ConfigurationPart;
import io.systole.hosts.cluster.Scheduler;
import io.systole.hosts.cluster.WriteJudge;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Three hosts whose `Filesystem` clone has a mount that can hang, as NFS does while its server reboots. Two guests write to it:
/// a database on xen1, and its application on xen2.
public final class NasCluster implements AutoCloseable {
    public static final String DB = "writer-db";
    public static final String APP = "writer-app";

    private final Cluster cluster;
    private final Map<String, WriteJudge> guests = new LinkedHashMap<>();

    public NasCluster(Scheduler scheduler) {
        String[] hosts = {"xen1", "xen2", "xen3"};
        cluster = ClusterSetup.textbook(hosts).scheduler(scheduler, hosts).start();
        for (Host host : cluster.hosts()) {
            host.enableLibvirt();
            host.run(
                    "chmod 777 /shared/disks; ln -sfT disks /shared/nas; mount-nas; sed -i '2i mount-nas' /etc/at-boot");
        }
        cluster.setParameter("storage", "device", "/nas");
        Host any = cluster.host("xen1");
        any.run(
                "cibadmin --modify --xml-text '<op id=\"storage-monitor\" interval=\"20s\" timeout=\"40s\"/>'");
        any.run("crm_attribute --type op_defaults --name timeout --update 60s");
        cluster.untilIdle();
        cluster.add(stopped(DB), stopped(APP), order(DB, APP));
        any.run("chmod 666 /shared/disks/*");
        cluster.move(DB, cluster.host("xen1"));
        cluster.move(APP, cluster.host("xen2"));
        for (String guest : List.of(DB, APP)) {
            guests.put(guest, new WriteJudge(cluster.shared(), guest));
            cluster.enable(guest);
        }
        untilAllWrite();
        cluster.clearConstraints();
        cluster.untilIdle();
    }

    private static ConfigurationPart stopped(String guest) {
        return domain(guest)
                .withParameter("force_stop", "true")
                .withMonitorEvery("30s")
                .withMeta("target-role", "Stopped");
    }

    public Cluster cluster() {
        return cluster;
    }

    public WriteJudge guest(String name) {
        return Objects.requireNonNull(guests.get(name));
    }

    public void hang(Host host) {
        host.run("kill -STOP $(cat /run/nas.pid)");
    }

    /// Lets the mount hang on all hosts for three minutes, and returns how many guests were rebooted.
    public int rebootServer(Runnable meanwhile) {
        Instant end = Instant.now().plus(Duration.ofMinutes(3));
        cluster.hosts().forEach(this::hang);
        meanwhile.run();
        until("the server is back", () -> Instant.now().isAfter(end));
        for (Host host : cluster.hosts()) host.attempt("kill -CONT $(cat /run/nas.pid)");
        cluster.untilIdle();
        untilAllWrite();
        return (int) guests.values().stream().filter(it -> it.boot() > 1).count();
    }

    public void untilAllWrite() {
        guests.forEach((name, writes) -> {
            long before = writes.ticks();
            until(name + " writes", () -> writes.ticks() > before + 2);
        });
    }

    @Override
    public void close() throws IOException {
        cluster.close();
    }
}
