package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.FUSE;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.comparison.NasCluster.APP;
import static io.systole.hosts.comparison.NasCluster.DB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Scheduler;
import io.systole.hosts.comparison.NasCluster;
import io.systole.hosts.operator.CommandLine;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/// The guests' storage hangs, under the stock agent `Filesystem` with its usual monitor.
@RealHosts({GUESTS, LIBVIRT, FUSE})
@Order(RealHosts.LONGEST)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HungStorageIT {
    private static NasCluster nas;
    private static Cluster cluster;

    @BeforeAll
    static void start() {
        nas = new NasCluster(Scheduler.SYSTOLE);
        cluster = nas.cluster();
    }

    @AfterAll
    static void end() throws IOException {
        if (nas != null) nas.close();
    }

    @Test
    @Order(1)
    void onAllHostsItIsWaitedForEvenAfterACleanUp() {
        var watch = cluster.watch();
        var systole = CommandLine.on(cluster.host("xen3"));
        int reboots =
                nas.rebootServer(() -> {
                    until(
                            "all monitors have timed out",
                            Duration.ofSeconds(5),
                            () ->
                                    cluster.failures().stream()
                                                    .filter(it -> it.matches(".*storage.*FAILED.*"))
                                                    .count()
                                            == 3);
                    long writes = nas.guest(DB).ticks();
                    String status = systole.type("status").output();
                    assertTrue(
                            status.startsWith("Unprotected: storage does not answer on any host"),
                            status);
                    assertEquals(writes, nas.guest(DB).ticks(), "the guest is frozen");
                    cluster.host("xen1")
                            .run("crm_resource --cleanup --resource storage --node xen1");
                });

        until(
                "the failures are cleared",
                Duration.ofSeconds(3),
                () -> cluster.failures().isEmpty());
        cluster.untilIdle();
        assertEquals(0, reboots);
        assertEquals(List.of(), watch.interruptions());
        assertEquals(List.of(), watch.fencings());
        assertEquals(List.of(), cluster.stockActions());
        for (String guest : List.of(DB, APP))
            assertEquals(List.of(), nas.guest(guest).takeLosses());
    }

    @Test
    @Order(2)
    void onOneHostItsGuestLeaves() {
        // Each of these operations runs into its timeout. A host that rebooted would have a sound
        // mount,
        // and might get the guest back.
        cluster.host("xen1")
                .run(
                        """
                        cibadmin --modify --xml-text '<op id="storage-monitor" interval="5s" timeout="15s"/>'
                        crm_attribute --type op_defaults --name timeout --update 30s
                        crm_attribute --name stonith-action --update off
                        """);
        cluster.untilIdle();
        var watch = cluster.watch();
        nas.hang(cluster.host("xen2"));

        until(
                APP + " writes on another host",
                Duration.ofSeconds(1),
                Duration.ofMinutes(10),
                () -> !nas.guest(APP).host().equals("xen2"));
        nas.untilAllWrite();
        assertEquals(List.of(), nas.guest(APP).takeLosses());
        assertEquals(List.of(), watch.operations("stop", DB));
        assertEquals(1, nas.guest(DB).boot());
    }
}
