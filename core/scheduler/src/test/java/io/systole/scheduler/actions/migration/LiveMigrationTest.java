package io.systole.scheduler.actions.migration;

import static io.systole.clusters.PastOperation.op;
import static io.systole.clusters.SmallCluster.dummy;
import static io.systole.clusters.SmallCluster.needy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.scheduler.Stages;
import io.systole.scheduler.Steps;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `vm` has to leave xen1, which is in standby.
class LiveMigrationTest {
    private final SmallCluster cluster =
            new SmallCluster("xen1", "xen2")
                    .option("enable-startup-probes", "false")
                    .attribute("xen1", "standby", "on");

    private List<String> steps() {
        return Steps.inRounds(Stages.schedule(cluster, Policy.PACEMAKER));
    }

    @Test
    void aLiveMigrationEndsWithAStopOnTheSource() {
        cluster.resource(dummy("vm", "allow-migrate", "true")).running("vm", "xen1");
        assertEquals(
                List.of(
                        "vm_migrate_to_0 on xen1",
                        "vm_migrate_from_0 on xen2",
                        "vm_stop_0 on xen1"),
                steps());
    }

    @Test
    void withoutAllowMigrateAResourceIsStoppedAndStarted() {
        cluster.resource(dummy("vm")).running("vm", "xen1");
        assertEquals(List.of("vm_stop_0 on xen1", "vm_start_0 on xen2"), steps());
    }

    @Test
    void aFailedResourceIsStoppedAndStarted() {
        cluster.resource(dummy("vm", "allow-migrate", "true"))
                .history("xen1", "vm", op("start"), op("monitor").every(10_000).call(2).rc(1, 0));
        assertEquals(List.of("vm_stop_0 on xen1", "vm_start_0 on xen2"), steps());
    }

    @Test
    void anInterruptedMigrationContinuesOnTheTarget() {
        cluster.resource(dummy("vm", "allow-migrate", "true"))
                .history("xen1", "vm", op("migrate_to").call(5).migrating("xen1", "xen2"))
                .history("xen2", "vm", op("monitor").rc(7));
        assertEquals(List.of("vm_migrate_from_0 on xen2", "vm_stop_0 on xen1"), steps());
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory", "hv_memory", "host_memory"})
    void underContinuityALargeVmGetsMoreTime(String attribute) {
        cluster.resource(needy("vm", attribute, 64 * 1024, "allow-migrate", "true"))
                .running("vm", "xen1");
        assertEquals(Optional.of("20000"), timeout("migrate_to", Policy.PACEMAKER));
        assertEquals(Optional.of("2108000"), timeout("migrate_to", Policy.CONTINUITY));
    }

    @Test
    void underContinuityTheCleanUpGetsAMinute() {
        cluster.resource(dummy("vm", "allow-migrate", "true")).running("vm", "xen1");
        assertEquals(Optional.of("20000"), timeout("stop", Policy.PACEMAKER));
        assertEquals(Optional.of("60000"), timeout("stop", Policy.CONTINUITY));
    }

    @Test
    void underContinuityACleanUpThatWasInterruptedGetsAMinute() {
        cluster.resource(dummy("vm", "allow-migrate", "true"))
                .history("xen1", "vm", op("migrate_to").call(5).migrating("xen1", "xen2"))
                .history("xen2", "vm", op("migrate_from").call(6).migrating("xen1", "xen2"));
        assertEquals(Optional.of("60000"), timeout("stop", Policy.CONTINUITY));
    }

    /// `db` can't migrate, so `vm` has to stop for it.
    @Test
    void underContinuityAStopThatIsNoCleanUpGetsTheConfiguredTime() {
        cluster.resource(dummy("db"))
                .running("db", "xen1")
                .resource(dummy("vm", "allow-migrate", "true", "on-drain", "relocate"))
                .running("vm", "xen1")
                .constraint("<rsc_order id='db-then-vm' first='db' then='vm'/>");
        var schedule = Stages.schedule(cluster, Policy.CONTINUITY);
        assertEquals(
                List.of(
                        "vm_stop_0 on xen1",
                        "db_stop_0 on xen1",
                        "db_start_0 on xen2",
                        "vm_start_0 on xen2"),
                Steps.inRounds(schedule));
        assertEquals(Optional.of("20000"), timeout("stop", Policy.CONTINUITY));
    }

    private Optional<String> timeout(String task, Policy policy) {
        return Steps.named(Stages.schedule(cluster, policy), "vm_%s_0 on xen1".formatted(task))
                .meta("timeout");
    }
}
