package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Operation;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.ServiceWatch;
import io.systole.hosts.machine.Host;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// The main purpose of Systole: two hosts, vm2 depends on vm1, and each host can be drained without interrupting a guest.
@RealHosts
@Order(RealHosts.LONG)
class LiveMigrationIT {
    private static Cluster cluster;
    private ServiceWatch watch;

    @BeforeAll
    static void start() {
        cluster = ClusterSetup.textbook("xen1", "xen2").start();
        cluster.add(guest("vm1"), guest("vm2"), order("vm1", "vm2"));
    }

    @AfterAll
    static void end() throws Exception {
        cluster.close();
    }

    @BeforeEach
    void watch() {
        watch = cluster.watch();
    }

    @AfterEach
    void noGuestIsInterrupted() {
        cluster.endFaults();
        for (Host host : cluster.hosts()) cluster.endStandby(host);
        cluster.untilIdle();
        assertEquals(List.of(), watch.interruptions());
    }

    @Test
    void eachHostIsDrainedInTurn() {
        for (Host host : cluster.hosts()) {
            cluster.standby(host);
            cluster.untilEmpty(host);
            cluster.endStandby(host);
        }
    }

    @Test
    void aFailedMigrationIsRetried() {
        Host source = hostOf("vm1");
        cluster.nextTime("migrate_to", "vm1", "exit 1");
        cluster.standby(source);
        cluster.untilEmpty(source);
    }

    /// The migration succeeds, but its agent reports a failure.
    @Test
    void aMigrationWronglyReportedAsFailedIsAccepted() {
        Host source = hostOf("vm1");
        cluster.nextTime("migrate_to", "vm1", "\"$agent\" migrate_to; exit 1");
        cluster.standby(source);
        cluster.untilEmpty(source);
    }

    @Test
    void aMigrationThatHangsIsAbortedAndRetried() {
        Host source = hostOf("vm1");
        cluster.nextTime("migrate_to", "vm1", "sleep 1000");
        cluster.standby(source);
        cluster.untilEmpty(source);
    }

    /// Tries after 0, 10 and 30 s; the next would come after 70 s.
    @Test
    void aMigrationThatAlwaysFailsIsRetriedLessAndLessOften() {
        cluster.eachTime("migrate_to", "vm1", "exit 1");
        cluster.standby(hostOf("vm1"));
        until("there were three tries", () -> watch.operations("migrate_to", "vm1").size() >= 3);

        List<Operation> tries = watch.operations("migrate_to", "vm1");
        assertPause(10, tries.get(0), tries.get(1));
        assertPause(20, tries.get(1), tries.get(2));
    }

    /// A busy machine may add any time to it.
    private static void assertPause(int seconds, Operation one, Operation next) {
        Duration pause = Duration.between(one.at(), next.at());
        assertTrue(
                pause.toSeconds() >= seconds - 1,
                "the pause should be at least %d s, and was %s".formatted(seconds, pause));
    }

    private static Host hostOf(String resource) {
        return cluster.host(cluster.where(resource));
    }
}
