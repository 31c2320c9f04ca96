package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.dummy;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.ConfigurationPart;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.ServiceWatch;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.CommandLine;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/// The scheduler itself fails. No guest stops, no host is fenced, and hosts can be drained as before.
@RealHosts
@Order(RealHosts.LONGEST)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SchedulerFailureIT {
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
    void everythingStillWorks() {
        Host host = cluster.host(cluster.where("vm1"));
        cluster.standby(host);
        cluster.untilEmpty(host);
        cluster.endStandby(host);
        cluster.untilIdle();
        assertEquals(List.of(), watch.interruptions());
        assertEquals(List.of(), watch.fencings());
    }

    @Test
    void theSchedulerIsKilled() {
        cluster.signalScheduler(cluster.coordinator(), "KILL");
    }

    /// Pacemaker's controller gives up on a scheduler that does not answer for two minutes.
    @Test
    void theSchedulerHangs() {
        Host coordinator = cluster.coordinator();
        cluster.signalScheduler(coordinator, "STOP");
        cluster.add(dummy("new"));
        until("the new resource runs", () -> !cluster.where("new").isEmpty());
    }

    @Test
    void theDiskIsFullSoThatItCannotSaveItsInputs() {
        for (Host host : cluster.hosts()) {
            host.run(
                    """
                    mount -t tmpfs -o size=4k,mode=750,uid=hacluster,gid=haclient tmpfs /var/lib/pacemaker/pengine
                    head --bytes 4096 /dev/zero >/var/lib/pacemaker/pengine/full
                    """);
        }
    }

    /// The schema accepts all of this.
    @Test
    void theConfigurationMakesNoSense() {
        ConfigurationPart[] nonsense = {
            order("vm2", "vm1"),
            ConfigurationPart.together("vm1", "vm1"),
            ConfigurationPart.option("migration-limit", "many"),
            ConfigurationPart.option("cluster-recheck-interval", "when it suits"),
            ConfigurationPart.option("no-quorum-policy", "panic")
        };
        cluster.add(nonsense);
        Host host = cluster.host(cluster.where("vm1"));
        cluster.standby(host);
        cluster.untilIdle();
        cluster.remove(nonsense);
        cluster.endStandby(host);
        cluster.untilIdle();
    }

    /// The scheduler's answer is then longer than the 128 KiB that newer controllers accept at once. It comes last, because each
    /// later drain would move all of them.
    @Test
    @Order(Integer.MAX_VALUE)
    void manyResourcesStartAtOnce() {
        // An earlier test may have filled the disk for the inputs.
        for (Host host : cluster.hosts()) host.attempt("umount --lazy /var/lib/pacemaker/pengine");
        var names = IntStream.rangeClosed(1, 80).mapToObj(n -> "many" + n).toList();
        cluster.add(names.stream().map(ConfigurationPart::dummy).toArray(ConfigurationPart[]::new));
        until("all run", () -> names.stream().noneMatch(name -> cluster.where(name).isEmpty()));

        // From Pacemaker 3.0.1 on, a message above 128 KiB comes in parts.
        Host dc = cluster.coordinator();
        String sizes =
                dc.run(
                        """
                        cibadmin --query | wc -c
                        for input in $(ls -t /var/lib/pacemaker/pengine/pe-*.bz2 | head -5); do
                            crm_simulate --xml-file $input --save-graph /tmp/graph >/dev/null; wc -c </tmp/graph
                        done | sort -n | tail -1
                        """);
        assertTrue(sizes.lines().mapToInt(Integer::parseInt).allMatch(it -> it > 128 << 10), sizes);
        String status = CommandLine.on(dc).type("status --format json").output();
        assertTrue(status.contains("many80"), status);
    }

    @Test
    void aFailedMigrationIsRetriedThoughTheControllerHasNoTimer() {
        String interval = "crm_attribute --type crm_config --name cluster-recheck-interval ";
        cluster.coordinator().run(interval + "--update 0");
        Host source = cluster.host(cluster.where("vm1"));
        cluster.nextTime("migrate_to", "vm1", "exit 1");
        cluster.standby(source);
        cluster.untilEmpty(source);
        cluster.endStandby(source);
        source.run(interval + "--delete");
        cluster.untilIdle();
    }

    /// Pacemaker 3 no longer has this schema.
    @Test
    void pacemakerDecidesWhatSystoleCannotReadAndEachHostSaysSo() {
        Host dc = cluster.coordinator();
        assumeTrue(
                dc.attempt("test -e /usr/share/pacemaker/pacemaker-next.rng").succeeded(),
                "Systole reads each schema of this Pacemaker");
        Host other =
                cluster.hosts().stream().filter(host -> !host.equals(dc)).findFirst().orElseThrow();
        String words = "Pacemaker's own scheduler decides";
        String schema = dc.run("cibadmin --query | grep -o 'validate-with=\"[^\"]*\"'").strip();
        String change = "cibadmin --modify --xml-text '<cib %s/>'";

        try {

            dc.run(change.formatted("validate-with=\"pacemaker-next\""));
            cluster.add(dummy("meanwhile"));
            until("the new resource runs", () -> !cluster.where("meanwhile").isEmpty());
            until("it is noted", () -> other.run("cibadmin --query").contains("systole-notice"));
            var systole = CommandLine.on(other);
            for (String said :
                    List.of(
                            systole.type("status").output(),
                            systole.type("doctor").output(),
                            dc.run("grep systole /var/log/pacemaker/pacemaker.log")))
                assertTrue(said.contains(words), said);
        } finally {
            dc.run(change.formatted(schema));
        }
        // A change of the schema alone causes no decision.
        cluster.add(dummy("afterwards"));
        until(
                "the notice is gone",
                () -> !other.run("cibadmin --query").contains("systole-notice"));
    }
}
