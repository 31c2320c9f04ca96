package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Scheduler;
import io.systole.hosts.comparison.Fault;
import io.systole.hosts.comparison.FaultCluster;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// No guest is restarted on a suspicion, and each one for a reason. The slow cases need `-Dsystole.slow=true`.
@RealHosts
class SuspicionTest {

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
            play(on, Fault.FALSE_ALARM);
            assertEquals(0, on.rebootsBy(_ -> goBack(cluster)), "the way back");
        }
    }

    private static void play(FaultCluster on, Fault fault) {
        assertEquals(fault.necessaryReboots(), on.rebootsBy(fault::play), fault.toString());
        assertEquals(List.of(), on.cluster().stockActions(), fault.toString());
    }

    private static void goBack(Cluster cluster) {
        cluster.coordinator().run("crm_attribute --name scheduling-policy --update pacemaker");
        cluster.untilIdle();
        for (Host host : cluster.hosts()) {
            host.run("change-scheduler stock");
            cluster.signalScheduler(host, "KILL");
        }
        until(
                "Pacemaker's scheduler has decided",
                Duration.ofSeconds(1),
                () -> !cluster.logged("pcmk__log_transition_summary").isEmpty());
    }

    @Test
    @EnabledIfSystemProperty(named = "systole.slow", matches = "true")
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
    @EnabledIfSystemProperty(named = "systole.slow", matches = "true")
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
