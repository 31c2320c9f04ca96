package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.MaintenanceRun.State;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.model.Policy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// `maintenance run --reboot`, and a host that reboots without a drain.
class RebootTest extends SimulatedCommands {
    @Test
    void eachHostIsRefilledOnlyAfterANewBoot() {
        var refilledAt = new ArrayList<String>();
        cluster.watch(document ->
                MaintenanceRun.of(document)
                        .forEach((host, state) -> {
                            String boot = host + " " + cluster.prechecks().boot(host).orElse("off");
                            if (state == MaintenanceRun.State.RETURNING
                                    && !refilledAt.contains(boot)) refilledAt.add(boot);
                        }));
        assertEquals(0, type("maintenance run xen1 xen2 --reboot"), () -> out + err);
        assertEquals(List.of("xen1 2", "xen2 2"), refilledAt);
        assertEquals(Optional.of(XEN1), host("domU1"));
        assertNothingStopped();
    }

    @Test
    void thePlanOfARunWarnsOfPostCopy() {
        cluster = started(document -> withMigrateOptions(document, "--postcopy"));
        type("maintenance run xen1 xen2 --reboot --plan");
        assertReported(
                "domU1 migrates with post-copy: if that fails, it may have to be restarted.");
    }

    @Test
    void theClusterRefillsTheHostIfTheCommandHasEnded() {
        type("maintenance run xen1 --reboot --timeout 60s");
        type("maintenance status");
        assertReported("xen1: waiting for its reboot");
        assertEquals(Optional.empty(), PendingChanges.due(view()));

        cluster.runTo(cluster.now().plusSeconds(120));
        assertEquals(
                MaintenanceRun.State.RETURNING,
                MaintenanceRun.of(PendingChanges.due(view()).orElseThrow()).get(XEN1));
    }

    @Test
    void aRunWhoseCommandIsGoneSaysSoAndNamesTheWholeCommand() {
        var withCommand = new ArrayList<Boolean>();
        typeAndInterrupt(
                "maintenance run xen1 xen2 --reboot",
                () -> withCommand.add(MaintenanceRun.isInterrupted(view().snapshot())));
        assertEquals(List.of(false), withCommand);
        continueAsSystoled();
        for (String command : List.of("status", "maintenance status", "why xen1")) {
            type(command);
            assertReported("interrupted: systole maintenance resume --reboot");
            assertFalse(out.contains("undrain") || out.contains("working"), out);
        }
        assertEquals(0, type("maintenance resume --work true"), () -> out + err);
        assertEquals(Optional.of("2"), cluster.prechecks().boot(XEN1));
        assertEquals(Optional.of("2"), cluster.prechecks().boot(XEN2));
    }

    @Test
    void aHostThatIsPutBackWithoutItsRebootIsNotDone() {
        type("maintenance run xen1 --reboot --no-wait");
        continueAsSystoled();
        assertEquals(0, type("undrain xen1"), () -> out + err);
        assertReported("The maintenance run skips xen1");
        assertEquals(State.SKIPPED, MaintenanceRun.of(cluster.document()).get(XEN1));
    }

    @Test
    void aHostThatStaysAwayIsShownWithTheTimeAndTheWaysOut() {
        type("maintenance run xen1 --reboot --no-wait");
        continueAsSystoled();
        cluster.change(
                cluster.document(),
                MaintenanceRun.awaitingBoot(cluster.document(), XEN1, "1", cluster.now()));
        cluster.membership().shutDown(XEN1);
        cluster.runTo(cluster.now().plusSeconds(60));
        assertEquals(75, type("maintenance resume --reboot --timeout 6m"), () -> out + err);
        assertReported("xen1 has been away for 2 min");
        assertReported("xen1 has been away for 5 min");
        for (String command : List.of("status", "maintenance status", "why xen1")) {
            type(command);
            assertReported("xen1 has been away for 7 min");
            assertReported("To continue without it: systole maintenance skip");
            assertFalse(out.contains("safe to power off") || out.contains("undrain"), out);
        }
    }

    @Test
    void aRunOfAnEarlierVersionContinues() {
        type("maintenance run xen1 xen2 --no-wait");
        continueAsSystoled();
        cluster.change(cluster.document(), asEarlier(cluster.document()));
        cluster.reboot(XEN1);
        type("maintenance status");
        assertReported("xen1: waiting for its reboot\nxen2: waiting\n");
        assertEquals(0, type("maintenance resume --reboot"), () -> out + err);
        type("maintenance status");
        assertReported("xen1: done\nxen2: done\n");
        assertEquals(Optional.of(XEN1), host("domU1"));
    }

    private static Element asEarlier(Element element) {
        if (!element.attribute("name", "").equals("systole-run"))
            return element.withChildren(
                    element.children().stream().map(RebootTest::asEarlier).toList());
        boolean isFirst = element.attribute("value", "").startsWith("1:");
        return element.with(
                "value", isFirst ? "1:working boot=1 ran=domU1" : "2:waiting ran=domU2");
    }

    private void continueAsSystoled() {
        for (int i = 0; i < 20; i++) {
            PendingChanges.due(view()).ifPresent(it -> cluster.change(cluster.document(), it));
            cluster.runTo(cluster.now().plusSeconds(10));
        }
    }

    @Test
    void failedWorkIsNotFollowedByAReboot() {
        assertEquals(1, type("maintenance run xen1 --reboot --work false"), () -> out + err);
        assertReported("systole maintenance resume --reboot --work 'false'");
        assertFalse(CibValues.isShuttingDown(cluster.document(), XEN1));
    }

    @Test
    void aHostIsNotRebootedIfTheQuorumHasComeToNeedIt() {
        cluster.watch(document -> {
            if (MaintenanceRun.formerBoot(document, XEN1).isPresent()
                    && !CibValues.isShuttingDown(document, XEN2))
                cluster.membership().shutDown(XEN2);
        });
        assertEquals(
                1, type("maintenance run xen1 --reboot --work true --timeout 5m"), () -> out + err);
        assertReported("xen1 was not rebooted.");
        assertFalse(out.contains("Rebooting"), out);
    }

    @Test
    void aHostThatLeavesDuringTheWorkMustStillBoot() {
        cluster.watch(document -> {
            if (MaintenanceRun.formerBoot(document, XEN1).isPresent()
                    && !CibValues.isShuttingDown(document, XEN1))
                cluster.membership().shutDown(XEN1);
        });
        type("maintenance run xen1 --reboot --work true --timeout 5m");
        assertReported("If it is not rebooting, reboot it.");
        assertFalse(out.contains("Rebooting"), out);
        assertEquals(Optional.of(XEN2), host("domU1"));
    }

    @Test
    void aHostThatShutsDownIsShownWithItsVms() {
        cluster.membership().shutDown(XEN1);
        cluster.runTo(cluster.now().plusSeconds(5));
        type("status");
        assertReported("In maintenance: xen1 is shutting down; domU1 has yet to leave.");
        type("why xen1");
        assertReported("xen1 is shutting down; domU1 has yet to leave.");
    }

    private ClusterView view() {
        return ClusterView.of(
                new Snapshot(
                        cluster.document(),
                        cluster.now(),
                        _ -> Policy.CONTINUITY,
                        cluster.reports()));
    }
}
