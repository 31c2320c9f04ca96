package io.systole.hosts.benchmark;

import static io.systole.hosts.cluster.Await.pause;
import static io.systole.hosts.cluster.Await.until;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Scheduler;
import io.systole.hosts.cluster.Software;
import io.systole.hosts.database.BridgedCluster;
import io.systole.hosts.database.DatabaseClient;
import io.systole.hosts.database.DatabaseGuest;
import io.systole.hosts.database.SwitchPort;
import io.systole.hosts.machine.Host;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// For how long a client outside the hosts goes without its database, under Systole and under Pacemaker's scheduler.
@RealHosts({Software.GUESTS, Software.LIBVIRT, Software.SYSTEMD, Software.DPKG, Software.MARIADB})
class ClientBenchmark {
    /// After this time the fault is repaired by hand.
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @ParameterizedTest
    @EnumSource
    void sixEvents(Scheduler scheduler) throws Exception {
        try (var hosts =
                        new BridgedCluster(
                                ClusterSetup.textbook("kvm1", "kvm2")
                                        .withPackage(Packages.systole()));
                var client = new DatabaseClient(hosts.cluster())) {
            Cluster cluster = hosts.cluster();
            var db = new DatabaseGuest(cluster);
            Host first = cluster.host("kvm1");
            db.startOn(first);
            client.setPatience(Duration.ofSeconds(5));
            first.run("systole add db");
            if (scheduler == Scheduler.SYSTOLE)
                first.run("systole check db mysql://db.example --restart");
            else
                for (Host it : cluster.hosts())
                    it.run("systole scheduler use stock --yes && systemctl mask --now systoled");
            for (String event :
                    List.of(
                            "drain",
                            "failed migration",
                            "uplink of the target",
                            "uplink of the source",
                            "panic",
                            "lost host")) {
                cluster.untilIdle();
                client.untilAnswered();
                pause(
                        Duration.ofSeconds(
                                event.contains("source") || event.equals("panic") ? 20 : 5));
                Host source = db.host();
                Instant began = Instant.now();
                cause(event, cluster, db);
                pause(Duration.ofSeconds(2));
                if (source.isOn()) cluster.untilIdle();
                boolean isBack = client.isAnsweredWithin(LIMIT);
                System.out.printf(
                        "%s, %s: %s%n",
                        scheduler,
                        event,
                        isBack
                                ? "%.1f s"
                                        .formatted(client.longestWaitAfter(began).millis() / 1000.0)
                                : "until it is repaired");
                if (event.equals("lost host")) break;
                for (Host it : cluster.hosts()) SwitchPort.UP.applyTo(cluster, it);
                cluster.endStandby(source);
                if (!isBack && event.equals("panic")) source.run("virsh reset db");
                if (event.equals("failed migration")) source.run("crm_resource --cleanup");
            }
            assertEquals(List.of(), client.lostRows());
        }
    }

    private static void cause(String event, Cluster cluster, DatabaseGuest db) throws Exception {
        Host source = db.host();
        Host target = cluster.hosts().stream().filter(it -> it != source).findFirst().orElseThrow();
        switch (event) {
            case "uplink of the source" -> SwitchPort.NO_CARRIER.applyTo(cluster, source);
            case "panic" -> db.panic();
            case "lost host" -> source.cutPower();
            case "uplink of the target" -> {
                SwitchPort.NO_CARRIER.applyTo(cluster, target);
                pause(Duration.ofSeconds(20));
                cluster.standby(source);
            }
            case "failed migration" -> {
                source.run("virsh migrate-setspeed db 1");
                cluster.standby(source);
                until("it is aborted", () -> source.attempt("virsh domjobabort db").succeeded());
                source.attempt("virsh migrate-setspeed db 10000");
                until(
                        "it runs on the target",
                        () -> target.attempt("virsh domstate db").output().equals("running"));
            }
            default -> cluster.standby(source);
        }
    }
}
