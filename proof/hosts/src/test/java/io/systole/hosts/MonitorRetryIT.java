package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Scheduler;
import io.systole.hosts.cluster.Slow;
import io.systole.hosts.comparison.Fault;
import io.systole.hosts.comparison.FaultCluster;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.CommandLine;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// No guest is restarted on a suspicion, and each one for a reason.
@RealHosts({GUESTS, LIBVIRT})
@Order(RealHosts.LONG)
class MonitorRetryIT {

    @Test
    void onlyRealFaultsRebootAGuestAndTheWayBackRebootsNone() throws IOException {
        try (var on = new FaultCluster(Scheduler.SYSTOLE, "xen1", "xen2")) {
            Cluster cluster = on.cluster();
            on.reset();
            for (Fault fault :
                    List.of(Fault.OTHER_DOMAIN, Fault.KILLED_GUEST, Fault.HARMLESS_CHANGE))
                play(on, fault);
            cluster.hosts().forEach(cluster::endStandby);
            assertEquals(
                    0,
                    on.rebootsBy(_ -> cluster.setParameter("vm1", "migration_speed", "600")),
                    "a change after a migration");
            assertEquals(0, on.rebootsBy(MonitorRetryIT::mistypeAndCorrect), "a typo");
            play(on, Fault.FALSE_ALARM);
            assertEquals(0, on.rebootsBy(_ -> goBack(cluster)), "the way back");
        }
    }

    private static void play(FaultCluster on, Fault fault) {
        assertEquals(fault.necessaryReboots(), on.rebootsBy(fault::play), fault.toString());
        assertEquals(List.of(), on.cluster().stockActions(), fault.toString());
    }

    /// The agent rejects the value: its probe says "not running", and a recurring monitor fails.
    private static void mistypeAndCorrect(FaultCluster on) {
        Cluster cluster = on.cluster();
        Host host = on.host();
        var watch = cluster.watch();
        on.untilResult("monitor", 1, () -> cluster.setParameter("vm1", "migration_speed", "1G"));
        cluster.standby(host);
        cluster.untilIdle();
        String status = CommandLine.on(host).type("status").output();
        assertTrue(status.contains("migration_speed has to be a decimal value"), status);
        assertEquals(List.of(), watch.operations("migrate_to", "vm1"));
        assertEquals("running", host.run("virsh domstate " + on.guest()));
        cluster.endStandby(host);

        cluster.setParameter("vm1", "migration_speed", "1000");
        until(
                "crm_mon shows no failure",
                Duration.ofSeconds(1),
                () -> cluster.failures().isEmpty());
        cluster.untilIdle();
        assertEquals(List.of(), cluster.failures());
        assertEquals(List.of(), cluster.logged("Action lost"));
        assertNotEquals(List.of(), cluster.logged("Cancelling ocf operation vm1_monitor_30001"));
        assertFalse(host.run("cibadmin --query --scope status").contains("vm1_monitor_30001"));
        on.untilResult("monitor", 0, () -> {});
        assertEquals(List.of(), cluster.stockActions());
    }

    /// In maintenance mode, as `systole scheduler use` does it: the DC's controller ends with its scheduler, and the next DC might
    /// fence the host.
    private static void goBack(Cluster cluster) {
        cluster.coordinator().run("crm_attribute --name scheduling-policy --update pacemaker");
        cluster.untilIdle();
        cluster.coordinator().run("crm_attribute --name maintenance-mode --update true");
        cluster.untilIdle();
        for (Host host : cluster.hosts()) {
            host.run("change-scheduler stock");
            cluster.signalScheduler(host, "KILL");
        }
        until(
                "Pacemaker's scheduler has decided",
                Duration.ofSeconds(1),
                () -> !cluster.logged("pcmk__log_transition_summary").isEmpty());
        cluster.untilComplete();
        cluster.untilIdle();
        cluster.coordinator().run("crm_attribute --name maintenance-mode --delete");
    }

    @Test
    @Slow
    void theFormerGuestIsStoppedWhereverItIs() throws IOException {
        try (var on = new FaultCluster(Scheduler.SYSTOLE, "xen1", "xen2", "xen3")) {
            Cluster cluster = on.cluster();
            on.reset();
            play(on, Fault.OTHER_DOMAIN);
            play(on, Fault.DRAIN);
            play(on, Fault.OTHER_DOMAIN);

            on.reset();
            assertEquals(
                    0,
                    on.rebootsBy(_ ->
                            on.duringMigration(
                                    () -> cluster.setParameter("vm1", "migration_speed", "700"))));
            on.reset();
            assertEquals(
                    2, on.rebootsBy(_ -> on.duringMigration(() -> Fault.OTHER_DOMAIN.play(on))));

            assertEquals(
                    0,
                    on.rebootsBy(_ ->
                            on.untilResult(
                                    "probe", 0, () -> on.host().kill("pacemaker-controld"))));
            play(on, Fault.OTHER_DOMAIN);
        }
    }

    @Test
    @Slow
    void theCountOfUnansweredQuestionsOutlivesTheCoordinator() throws IOException {
        try (var on = new FaultCluster(Scheduler.SYSTOLE, "xen1", "xen2", "xen3")) {
            Cluster cluster = on.cluster();
            on.reset();
            Host host = on.host();
            Host coordinator = cluster.coordinator();
            cluster.nextTime("stop", "vm1", "rm /shared/faults/*.always; \"$agent\" stop");
            cluster.eachTime(
                    "monitor",
                    "vm1",
                    "if [[ $HOSTNAME != %s ]]; then exit 7; fi; echo $OCF_RESKEY_CRM_meta_second_opinion >>/shared/questions; sleep 1000"
                            .formatted(host));
            until(
                    "the host is asked for the second time",
                    Duration.ofSeconds(1),
                    () -> questions(host).size() == 2);

            assertEquals(
                    2,
                    on.rebootsBy(_ ->
                            on.untilResult(
                                    "start", 0, () -> coordinator.kill("pacemaker-controld"))));
            assertNotEquals(coordinator, cluster.coordinator());
            assertEquals(3, questions(host).size(), questions(host).toString());
        }
    }

    /// Each question has a number of its own, which stays if it has to be put again.
    private static List<String> questions(Host host) {
        return host.run("touch /shared/questions; sed '/^$/d' /shared/questions | uniq")
                .lines()
                .toList();
    }
}
