package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Systoled;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// A VM migrates while a host is off. Back again, the host tells when and why, as if it had been there.
@RealHosts({GUESTS, SYSTEMD})
class AbsentHostIT {
    @Test
    void aHostThatWasOffReportsWhyAVmHasMigratedMeanwhile() throws Exception {
        try (var cluster = ClusterSetup.textbook("xen1", "xen2", "xen3").start()) {
            cluster.add(guest("vm1"));
            Host from = cluster.host(cluster.where("vm1"));
            Host to = cluster.host(from.name().equals("xen1") ? "xen2" : "xen1");
            Host absent =
                    cluster.hosts().stream()
                            .filter(host -> host != from && host != to)
                            .findFirst()
                            .orElseThrow();
            try (var witness = Systoled.on(to)) {
                until("the witness listens", witness::isConnected);
                try (var daemon = Systoled.on(absent)) {
                    until("the host listens", daemon::isConnected);
                }
                absent.run("pkill pacemakerd; while pidof pacemakerd; do sleep 0.2; done");
                absent.cutPower();
                cluster.move("vm1", to);
                cluster.untilOn("vm1", to);
                cluster.untilIdle();

                absent.boot();
                try (var daemon = Systoled.on(absent)) {
                    // The witness's table still changes while the host joins.
                    until(
                            "it knows what it has missed",
                            Duration.ofSeconds(2),
                            () -> last(daemon).equals(last(witness)));
                    String known = last(daemon);
                    assertTrue(known.contains("vm1 migrated live"), known);
                    String decision = daemon.systole("history show " + known.split(" ")[0]);
                    assertTrue(decision.contains("because vm1 is pinned to " + to), decision);
                    anotherHostShowsThatTheHistoryCannotBeWritten(absent, daemon, witness);
                }
            }
        }
    }

    private static void anotherHostShowsThatTheHistoryCannotBeWritten(
            Host host, Systoled daemon, Systoled witness) {
        String failure = "systoled on %s: The history can't be written".formatted(host.name());
        host.run("chown root /var/lib/systole/journal");
        daemon.kill();
        until(
                "it is shown",
                Duration.ofSeconds(2),
                () -> witness.systole("status").contains(failure));
        host.run("chown hacluster /var/lib/systole/journal");
        daemon.kill();
        until(
                "it is withdrawn",
                Duration.ofSeconds(2),
                () -> !witness.systole("status").contains("systoled on"));
    }

    private static String last(Systoled daemon) {
        return daemon.systole("history")
                .lines()
                .filter(line -> line.contains(" vm1 "))
                .reduce("", (_, later) -> later);
    }
}
