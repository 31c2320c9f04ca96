package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.CommandLine;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// The commands that an administrator types, on a live cluster: vm2 depends on vm1, and each runs on a host of its own.
@RealHosts
@Order(RealHosts.LONGEST)
class EverydayCommandsIT {
    private static Cluster cluster;
    private static CommandLine systole;

    @BeforeAll
    static void start() {
        cluster = ClusterSetup.textbook("xen1", "xen2").start();
        // A test holds a migration for as long as three commands take, and `doctor` warns of one
        // that has come near its timeout.
        cluster.add(
                guest("vm1").withStopTimeout("180s").withTimeout("migrate_to", "10min"),
                guest("vm2").withStopTimeout("180s").withTimeout("migrate_to", "10min"),
                order("vm1", "vm2"));
        systole = CommandLine.on(cluster.host("xen1"));
    }

    @AfterAll
    static void end() throws Exception {
        cluster.close();
    }

    private static void type(String command, int exitCode, String answer) {
        Command typed = systole.type(command);
        assertEquals(exitCode, typed.exitCode(), typed::output);
        assertTrue(typed.output().contains(answer), typed::output);
    }

    @Test
    void theFoundingScenarioIsSixCommandsAndNoGuestNotices() {
        String home1 = cluster.where("vm1");
        String home2 = cluster.where("vm2");
        var watch = cluster.watch();
        type("drain xen2", 0, "xen2 is empty.");
        cluster.untilEmpty(cluster.host("xen2"));
        type("status", 0, "In maintenance: xen2 is drained");
        type("undrain xen2", 0, "xen2 is ready, and runs ");
        type("drain xen1", 0, "xen1 is empty.");
        cluster.untilEmpty(cluster.host("xen1"));
        type("undrain xen1", 0, "xen1 is ready, and runs ");
        type("status", 0, "Protected: ");
        assertEquals(List.of(home1, home2), List.of(cluster.where("vm1"), cluster.where("vm2")));
        assertEquals(List.of(), watch.interruptions());
        nothingIsLeftBehind();
    }

    @Test
    void aHostIsSafeToPowerOffWhenPacemakerHasEndedAndGetsItsGuestBackWhenItIsOn() {
        Host xen2 = cluster.host("xen2");
        var watch = cluster.watch();
        type("drain xen2 --reason maintenance", 0, "While xen2 is off, restart no other host");
        xen2.run("pkill -TERM -x pacemakerd; while pidof pacemakerd; do sleep 0.2; done");
        type("drain xen2", 0, "xen2 is safe to power off.");
        xen2.cutPower();
        type("undrain xen2 --no-wait", 12, "Switch it on");
        xen2.boot();
        type("undrain xen2", 0, "xen2 is ready, and runs ");
        assertEquals(List.of(), watch.interruptions());
        nothingIsLeftBehind();
    }

    @Test
    void aGuestMigratesOnRequest() {
        String home = cluster.where("vm1");
        String other = home.equals("xen1") ? "xen2" : "xen1";
        var watch = cluster.watch();
        type("migrate vm1", 0, "vm1 runs on " + other);
        type("migrate vm1 " + home, 0, "vm1 runs on " + home);
        assertEquals(List.of(), watch.interruptions());
        nothingIsLeftBehind();
    }

    /// Pacemaker's rules restart a half-migrated guest if a change makes them choose another host.
    @Test
    void underThePolicyPacemakerACommandWaitsForAMigrationThatItWouldBreak() {
        Host home = cluster.host(cluster.where("vm2"));
        Host other = cluster.host(home.toString().equals("xen1") ? "xen2" : "xen1");
        String policy = "crm_attribute --name scheduling-policy --update ";
        home.run(policy + "pacemaker");
        try {
            cluster.untilIdle();
            // The second time the target still has the record of the first arrival.
            for (int round = 0; round < 2; round++) pinBackDuringMigration(home, other);
        } finally {
            home.run("touch /shared/go; " + policy + "continuity");
            cluster.clearConstraints();
            cluster.untilIdle();
        }
    }

    private static void pinBackDuringMigration(Host home, Host other) {
        home.run("rm -f /shared/go");
        var watch = cluster.watch();
        cluster.nextTime(
                "migrate_to",
                "vm2",
                "until [ -e /shared/go ]; do sleep 0.2; done; \"$agent\" migrate_to");
        cluster.move("vm2", other);
        until("vm2 is migrating", () -> watch.isUnderWay("migrate_to", "vm2"));
        type("pin vm2 " + home + " --plan", 10, "live from " + other + " to " + home);
        type("pin vm2 " + home + " --no-wait", 12, "");
        home.run("(sleep 5; touch /shared/go) >/dev/null 2>&1 &");
        type("pin vm2 " + home, 0, "vm2 is pinned to " + home);
        cluster.untilIdle();
        assertEquals(List.of(), watch.interruptions());
    }

    @Test
    void aGuestStopsStartsAndRestartsOnRequest() {
        type("stop vm1 --plan", 11, "vm2 stops on ");
        type("stop vm2 --reason restore", 0, "vm2 is stopped.");
        assertEquals("", cluster.where("vm2"));
        type("start vm2", 0, "vm2 runs on ");
        type("restart vm2", 0, "vm2 runs on ");
        type("cleanup vm2", 0, "The failures of vm2 are cleared.");
        cluster.untilIdle();
        nothingIsLeftBehind();
    }

    @Test
    void aPinIsAConstraintThatPacemakersToolsKnow() {
        String home = cluster.where("vm2");
        String other = home.equals("xen1") ? "xen2" : "xen1";
        var watch = cluster.watch();
        type("pin vm2 " + other + " --until 1h", 0, "vm2 is pinned to " + other);
        type("status", 0, "vm2 is pinned to " + other);
        cluster.host("xen1").run("crm_resource --resource vm2 --clear");
        type("pin vm2 " + home, 0, "vm2 is pinned to " + home);
        type("unpin vm2", 0, "vm2 may run on any host");
        assertEquals(List.of(), watch.interruptions());
        nothingIsLeftBehind();
    }

    @Test
    void anEmptyHostIsFencedToProveThatItWorks() {
        type("fence status", 0, "fence-xen1");
        type("drain xen2", 0, "xen2 is empty.");
        type("fence test xen2", 0, "xen2 can be fenced: it took ");
        type("fence status", 0, " by xen1");
        type("undrain xen2", 0, "xen2 is ready, and runs ");
        nothingIsLeftBehind();
    }

    @Test
    void aHealthyClusterPassesItsCheckup() {
        type("doctor", 0, "Protected: ");
        type("__names vms", 0, "vm1\nvm2");
    }

    @Test
    void aDangerOfTheConfigurationCountsUntilItIsAccepted() {
        String delay = "crm_resource --resource fence-xen1 --set-parameter pcmk_delay_base -v ";
        cluster.host("xen1").run(delay + "0");
        try {
            type("wait", 0, "At risk: xen1 and xen2 may fence each other");
            type("accept fence-race --reason intended", 0, "Accepted: fence-race");
            type("wait", 0, "at rest");
            type("status", 0, "Protected: ");
            type("accept fence-race --remove", 0, "No risk is accepted.");
        } finally {
            cluster.host("xen1").run(delay + "5s");
            systole.type("wait");
        }
    }

    private static void nothingIsLeftBehind() {
        String configuration = cluster.host("xen1").run("cibadmin --query --scope configuration");
        assertFalse(configuration.contains("cli-"), configuration);
        assertFalse(configuration.contains("systole-restart"), configuration);
        assertFalse(configuration.contains("systole-drain"), configuration);
        assertFalse(configuration.contains("systole-reason"), configuration);
    }
}
