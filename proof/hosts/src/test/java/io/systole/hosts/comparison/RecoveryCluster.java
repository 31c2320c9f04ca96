package io.systole.hosts.comparison;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.domain;
import static io.systole.hosts.cluster.ConfigurationPart.order;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.ConfigurationPart;
import io.systole.hosts.cluster.ServiceWatch;
import io.systole.hosts.cluster.SlowMigration;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Systoled;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Three hosts with the guests [#DB], [#APP] after it, and the independent [#WEB]. `systoled` runs on the DC and on a second host; the
/// third is there to be lost.
public final class RecoveryCluster implements AutoCloseable {
    /// The names of the first two give them so much memory that their migrations can be slow.
    public static final String DB = "bigdb";

    public static final String APP = "bigapp";
    public static final String WEB = "web";

    private static final String SCRIPT = "/usr/lib/systole/check-guest";

    private final Cluster cluster;
    private final List<Host> hosts = new ArrayList<>();
    private final List<Systoled> daemons = new ArrayList<>();

    private RecoveryCluster(Cluster cluster) {
        this.cluster = cluster;
    }

    public static RecoveryCluster start() throws IOException {
        var started = new RecoveryCluster(ClusterSetup.textbook("xen1", "xen2", "xen3").start());
        try {
            started.setUp();
            return started;
        } catch (IOException | RuntimeException | AssertionError failure) {
            started.close();
            throw failure;
        }
    }

    private void setUp() throws IOException {
        Path script =
                Path.of(
                        System.getProperty("systole.home"),
                        "app/packages/src/main/systole/check-guest");
        for (Host host : cluster.hosts()) {
            host.receive(script, "/opt/check-guest");
            host.enableLibvirt();
            host.run("install -D /opt/check-guest " + SCRIPT);
        }
        hosts.add(cluster.coordinator());
        cluster.hosts().stream().filter(it -> it != dc()).forEach(hosts::add);
        dc().run("crm_attribute --type op_defaults --name timeout --update 60s");
        cluster.add(guest(DB), guest(APP), guest(WEB), order(DB, APP));
        for (String vm : List.of(DB, APP, WEB))
            dc().run(
                            "cibadmin --modify --xml-text '<op id=\"%s-migrate_to\" timeout=\"20min\"/>'"
                                    .formatted(vm));
        daemons.add(Systoled.on(dc()));
        daemons.add(Systoled.on(second()));
        until(
                "the daemons follow the cluster",
                () -> daemons.stream().allMatch(Systoled::isConnected));
    }

    private static ConfigurationPart guest(String name) {
        return domain(name)
                .withParameter("force_stop", "true")
                .withMeta("resource-stickiness", "100");
    }

    public Cluster cluster() {
        return cluster;
    }

    public Systoled daemon() {
        return daemons.getFirst();
    }

    public Host dc() {
        return hosts.getFirst();
    }

    public Host second() {
        return hosts.get(1);
    }

    public Host third() {
        return hosts.get(2);
    }

    /// Brings the third host back if it is off, and each guest to its host.
    public void place(Host db, Host app, Host web) {
        bootThird();
        var places = Map.of(DB, db, APP, app, WEB, web);
        places.forEach(cluster::move);
        places.forEach(cluster::untilOn);
        cluster.clearConstraints();
        cluster.untilIdle();
    }

    private void bootThird() {
        if (!third().isOn()) third().boot();
        cluster.untilComplete();
        cluster.untilIdle();
    }

    /// Returns when the guest is being copied. Any further attempt is as slow, until [Cluster#endFaults].
    public void migrateSlowly(String vm, Host to) {
        Host from = cluster.host(cluster.where(vm));
        cluster.eachTime("migrate_to", vm, SlowMigration.of(vm));
        cluster.move(vm, to);
        until(vm + " is being copied", () -> SlowMigration.leaves(from));
    }

    /// Restarts [#DB], whose service will not answer for ten minutes, or until [#serve].
    public void restartWithoutService() throws IOException {
        // A check is refused unless each host has reported.
        bootThird();
        try (Systoled _ = Systoled.on(third())) {
            until(
                    "the database has a check",
                    Duration.ofSeconds(2),
                    () -> {
                        daemon().attempt(
                                        "check %s tcp://127.0.0.1:3306 --timeout 10m"
                                                .formatted(DB));
                        return dc().run("cibadmin --query --scope resources")
                                .contains("service-check");
                    });
        }
        cluster.untilIdle();
        ServiceWatch watch = cluster.watch();
        crash(DB);
        until("the start of db has ended", () -> hasStarted(watch, DB));
    }

    /// The guests have no network, so a port on its host stands for the service of [#DB].
    public void serve() {
        cluster.host(cluster.where(DB))
                .start(
                        "python3",
                        "-m",
                        "http.server",
                        "--bind",
                        "127.0.0.1",
                        "--directory",
                        "/var/empty",
                        "3306");
    }

    public void crash(String vm) {
        cluster.host(cluster.where(vm))
                .run("kill -KILL $(cat /run/libvirt/qemu/%s.pid)".formatted(vm));
    }

    public static boolean hasStarted(ServiceWatch watch, String vm) {
        return watch.operations("start", vm).stream().anyMatch(it -> it.done("start"));
    }

    @Override
    public void close() throws IOException {
        try {
            for (Systoled daemon : daemons) daemon.close();
        } finally {
            cluster.close();
        }
    }
}
