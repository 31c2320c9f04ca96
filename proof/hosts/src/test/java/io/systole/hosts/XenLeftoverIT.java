package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.Software.CURL;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Needs;
import io.systole.hosts.cluster.Operation;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.Systoled;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// One of the two `xl` of a migration is killed. Nobody clears up but `systoled`.
@RealHosts({GUESTS, SYSTEMD})
@Order(RealHosts.LONG)
class XenLeftoverIT {
    private static Cluster cluster;
    private static List<Systoled> daemons;

    private Host source;
    private Host target;

    @BeforeAll
    static void start() {
        cluster = ClusterSetup.textbook("xen1", "xen2").start();
        daemons = cluster.hosts().stream().map(Systoled::on).toList();
        cluster.add(guest("vm1"));
        // No time limit shall kill a migration before the test does.
        cluster.host("xen1").run("crm_attribute --type op_defaults --name timeout --update 5min");
        daemons.forEach(daemon -> until("it listens", daemon::isConnected));
    }

    @AfterAll
    static void end() throws Exception {
        daemons.forEach(Systoled::close);
        cluster.close();
    }

    @BeforeEach
    void findTheGuest() {
        cluster.migrationsTake(Duration.ZERO);
        cluster.hosts().forEach(cluster::endStandby);
        cluster.untilIdle();
        source = cluster.host(cluster.where("vm1"));
        target = cluster.host(source.name().equals("xen1") ? "xen2" : "xen1");
    }

    @Test
    void aDrainWhoseReceiverIsKilledEndsByItself() {
        var watch = cluster.watch();
        cluster.migrationsTake(Duration.ofMinutes(5));
        systole("drain --no-wait " + source);
        until("the receiver waits for the memory", () -> target.run("ss -Htlnp").contains("qemu"));
        until("a quarter of it is sent", () -> systole("status").contains("25 %"));
        cluster.migrationsTake(Duration.ZERO);
        target.run("pkill -KILL -f 'xl [m]igrate-receive'");

        cluster.untilEmpty(source);
        untilLogged(target, "Removed the domain vm1--incoming");
        assertEquals(List.of(), watch.interruptions());
    }

    @Test
    @Needs(CURL)
    void aGuestThatAKilledSenderLeftSuspendedIsNamedAndWakesAtTheNextTry() {
        var watch = cluster.watch();
        source.run("crm_resource -r vm1 --meta -p migration-backoff -v 10min");
        source.run("echo 300 >/shared/suspension-seconds");
        cluster.standby(source);
        until("vm1 is suspended", () -> source.run("xl list vm1").contains("---ss-"));
        assertSays("migrating to " + target + ", for ", systole("status"));
        source.run("pkill -KILL -f 'xl [m]igrate vm1'; rm /shared/suspension-seconds");

        untilLogged(target, "while vm1 is paused");
        for (String question :
                List.of(
                        "status",
                        "why vm1",
                        "doctor || true",
                        "drain " + source + " --timeout 1s || true")) {
            String answer = systole(question);
            assertSays("vm1 is suspended on " + source, answer);
            assertSays("xl destroy vm1--incoming", answer);
        }
        assertSays("vm1--incoming", target.run("xl list"));

        until(
                "the API tells it",
                () ->
                        target.attempt(
                                        "curl -s --unix-socket /run/systole/api.sock http://localhost/v1/state | grep '\"suspended\"'")
                                .succeeded());

        systole("cleanup vm1");
        until("vm1 has woken", () -> source.run("xl list vm1").contains("-b----"));
        source.run("crm_resource -r vm1 --meta -p migration-backoff -v 2s");
        cluster.untilEmpty(source);
        assertEquals(List.of(), watch.interruptions());
        until("nothing is told any more", () -> !systole("status").contains("--incoming"));
        assertFalse(source.run("cibadmin --query").contains("systole-xen"));
    }

    /// With a disk of its own, because QEMU's lock would refuse it.
    @Test
    void aSecondCopyIsReportedWithItsCauseAndNeitherIsStopped() {
        var watch = cluster.watch();
        target.run(
                """
                cp /shared/disks/vm1.img /tmp/copy.img; mkdir -p /etc/xen/auto
                sed 's|/vms/vm1.img|/tmp/copy.img|; s|/serial/vm1|/tmp/copy.serial|' /shared/vm1.cfg >/etc/xen/auto/vm1.cfg
                xl create /etc/xen/auto/vm1.cfg
                """);
        try {
            until(
                    "both hosts report it",
                    Duration.ofSeconds(2),
                    () ->
                            systole("status")
                                    .startsWith("At risk: vm1 runs twice, on xen1 and xen2."));
            until(
                    "its cause is found",
                    () ->
                            systole("doctor || true")
                                    .contains(target + " starts vm1 at each boot, by xendomains"));
            assertSays("-b----", target.run("xl list vm1"));
        } finally {
            target.run("rm -r /etc/xen/auto; xl destroy vm1");
        }
        until(
                "the reports are withdrawn",
                () -> !source.run("cibadmin --query").contains("#systole-facts"));
        assertEquals(List.of(), watch.interruptions());
    }

    /// Xen destroys the domain in both cases. The regular monitor comes too late for this test.
    @Test
    void aGuestThatRebootsIsLeftAloneAndOneThatCrashesIsRecovered() {
        String vm = "rebooting2";
        var watch = cluster.watch();
        cluster.add(guest(vm).withMonitorEvery("1h"));
        Host host = cluster.host(cluster.where(vm));
        until("it has rebooted twice", () -> cluster.boots(vm) == 3);
        assertEquals(List.of(), cluster.logged(vm + " domain absent"));

        host.run("xl destroy " + vm);
        until("it runs again", () -> watch.operations("start", vm).size() == 2);
        assertEquals(
                1,
                watch.operations("monitor", vm).stream().filter(it -> it.exitCode() != 0).count());
        assertFalse(cluster.logged(vm + " domain absent").isEmpty());
        cluster.disable(vm);
    }

    @Test
    void aDeadlineEndsAGuestForWhichTheAgentWouldWait() {
        var watch = cluster.watch();
        source.run("touch /shared/ignores-shutdown-deaf");
        cluster.add(guest("deaf").withParameter("shutdown_timeout", "300").withStopTimeout("360s"));
        Host host = cluster.host(cluster.where("deaf"));
        String refusal = daemons.getFirst().attempt("shutdown --within 1s --yes").output();
        systole(refusal.replaceFirst("(?s).*systole (shutdown --within \\w+).*", "$1 --yes"));

        assertEquals(
                List.of(0),
                watch.operations("stop", "deaf").stream().map(Operation::exitCode).toList());
        untilLogged(host, "deaf was powered off");
        assertEquals(List.of(), watch.storageTaken());
        source.run("rm /shared/ignores-shutdown-deaf");
        cluster.disable("deaf");
        systole("shutdown --cancel");
    }

    @Test
    void theRootHelperDestroysNoGuest() {
        String id = source.run("xl list vm1 | awk 'NR == 2 { print $2 }'").strip();
        for (String domain : List.of(id + " vm1", id + " vm1--incoming", "vm1 vm1--incoming"))
            assertSays(" is not ", source.run(Systoled.asking("destroy " + domain)));
        assertSays("-b----", source.run("xl list " + id));
    }

    private static String systole(String arguments) {
        return daemons.getFirst().systole(arguments);
    }

    /// The daemon logs what it has done when it next looks, which can be after the cluster has reacted.
    private static void untilLogged(Host host, String text) {
        until(host + " logs: " + text, () -> host.run("cat /var/log/systoled.log").contains(text));
    }

    private static void assertSays(String expected, String answer) {
        assertTrue(answer.contains(expected), answer);
    }
}
