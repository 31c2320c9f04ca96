package io.systole.scheduler.facts.inventory;

import static io.systole.clusters.SmallCluster.dummy;
import static io.systole.clusters.SmallCluster.group;
import static io.systole.clusters.SmallCluster.meta;
import static io.systole.clusters.SmallCluster.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.systole.clusters.SmallCluster;
import io.systole.model.Interval;
import io.systole.model.Policy;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.Stages;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OperationOptionsTest {
    private static final String DEFAULT_TIMEOUT =
            "<op_defaults>" + meta("defaults", "timeout", "50s") + "</op_defaults>";

    private String operations = "";
    private String meta = "";
    private String defaults = "";
    private boolean fencing = true;

    private OperationOptions of(TaskName task, long millis) {
        String web = primitive("web", meta + "<operations>" + operations + "</operations>");
        var inventory =
                Stages.situation(
                                new SmallCluster("xen1", "xen2")
                                        .option("stonith-enabled", Boolean.toString(fencing))
                                        .resource(web)
                                        .section(defaults),
                                Policy.PACEMAKER)
                        .inventory();
        var resource = inventory.resource("web").orElseThrow();
        return OperationOptions.of(
                inventory,
                resource,
                task,
                new Interval(millis),
                Optional.of(inventory.nodes().getFirst()));
    }

    @Test
    void anUnconfiguredOperationHasATimeoutOfTwentySeconds() {
        assertEquals("20000", of(Task.START, 0).meta().get("timeout"));
    }

    @Test
    void attributesOverrideMetaAttributesAndBothOverrideDefaults() {
        operations =
                "<op id='s' name='start' interval='0' timeout='30s'>"
                        + meta("s", "timeout", "40s")
                        + "</op>";
        defaults = DEFAULT_TIMEOUT;
        assertEquals("30000", of(Task.START, 0).meta().get("timeout"));
        assertEquals("50000", of(Task.STOP, 0).meta().get("timeout"));
    }

    @Test
    void aProbeUsesTheTimeoutOfTheMostFrequentMonitor() {
        operations =
                "<op id='a' name='monitor' interval='10s' timeout='30s'/>"
                        + "<op id='b' name='monitor' interval='5s' timeout='15s'/>";
        defaults = DEFAULT_TIMEOUT;
        assertEquals("15000", of(Task.MONITOR, 0).meta().get("timeout"));
    }

    @Test
    void onlyRecurringOperationsHaveAnInterval() {
        operations =
                "<op id='a' name='monitor' interval='10s'/><op id='s' name='start' interval='0'/>";
        assertEquals("10000", of(Task.MONITOR, 10_000).meta().get("interval"));
        assertNull(of(Task.START, 0).meta().get("interval"));
        assertNull(of(Task.START, 0).meta().get("id"));
    }

    @Test
    void liveMigrationCanBeConfiguredUnderItsOldName() {
        operations = "<op id='m' name='migrate' interval='0' timeout='100s'/>";
        assertEquals("100000", of(Task.MIGRATE_TO, 0).meta().get("timeout"));
    }

    @Test
    void notificationsAreConfiguredByTheOpNamedNotify() {
        operations = "<op id='n' name='notify' interval='0' timeout='7s'/>";
        assertEquals("7000", of(TaskName.of("pre_notify_start"), 0).meta().get("timeout"));
    }

    @Test
    void anIntervalOriginDelaysTheFirstRunToTheNextMultiple() {
        operations =
                "<op id='m' name='monitor' interval='1h' interval-origin='1970-01-01 00:00:00Z'/>";
        long late = SmallCluster.NOW.getEpochSecond() % 3600;
        assertEquals(
                Long.toString((3600 - late) * 1000),
                of(Task.MONITOR, 3_600_000).meta().get("start-delay"));
    }

    @Test
    void aFailedStopLeadsToFencingOrBlocksTheResource() {
        assertEquals(OnFail.FENCE, of(Task.STOP, 0).onFail(true));
        fencing = false;
        assertEquals(OnFail.BLOCK, of(Task.STOP, 0).onFail(true));
    }

    @Test
    void aFailedStopCanNotLeadToAStop() {
        operations = "<op id='s' name='stop' interval='0' on-fail='stop'/>";
        assertEquals(OnFail.FENCE, of(Task.STOP, 0).onFail(true));
    }

    @Test
    void withoutFencingOnFailFenceMeansStop() {
        operations = "<op id='m' name='monitor' interval='10s' on-fail='fence'/>";
        fencing = false;
        assertEquals(OnFail.STOP, of(Task.MONITOR, 10_000).onFail(true));
    }

    @Test
    void onFailDemoteIsValidOnlyForMonitorsOfThePromotedRole() {
        operations =
                "<op id='a' name='monitor' interval='10s' role='Promoted' on-fail='demote'/>"
                        + "<op id='b' name='monitor' interval='11s' on-fail='demote'/>";
        assertEquals(OnFail.DEMOTE, of(Task.MONITOR, 10_000).onFail(true));
        assertEquals(OnFail.RESTART, of(Task.MONITOR, 11_000).onFail(true));
    }

    @Test
    void aFailedDemotionIsHandledLikeTheLastMonitorOfThePromotedRole() {
        operations =
                "<op id='a' name='monitor' interval='10s' role='Promoted' on-fail='block'/>"
                        + "<op id='b' name='monitor' interval='11s' role='Master' on-fail='standby'/>";
        assertEquals(OnFail.STANDBY, of(Task.DEMOTE, 0).onFail(true));
    }

    @Test
    void aFailedPromotionLeavesTheResourceUnpromoted() {
        assertEquals(Role.UNPROMOTED, of(Task.PROMOTE, 0).roleAfter(OnFail.RESTART));
        assertEquals(Role.STOPPED, of(Task.PROMOTE, 0).roleAfter(OnFail.STOP));
    }

    @Test
    void operationsOfGroupsHaveOnlyDefaults() {
        var inventory =
                Stages.situation(
                                new SmallCluster("xen1")
                                        .resource(group("g", dummy("a")))
                                        .section(DEFAULT_TIMEOUT),
                                Policy.PACEMAKER)
                        .inventory();
        var group = inventory.resource("g").orElseThrow();
        var options =
                OperationOptions.of(inventory, group, Task.START, Interval.ONCE, Optional.empty());
        assertEquals("50000", options.meta().get("timeout"));
    }
}
