package io.systole.scheduler.actions.notification;

import static io.systole.clusters.SmallCluster.LOST;
import static io.systole.clusters.SmallCluster.cloneOf;
import static io.systole.clusters.SmallCluster.dummy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.Stages;
import io.systole.scheduler.Steps;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The clone `disks` has an instance on every node. Only the one on xen1 runs already.
class NotificationsTest {
    private static SmallCluster disks(String notify) {
        return new SmallCluster("xen1", "xen2")
                .option("enable-startup-probes", "false")
                .resource(cloneOf("disks", dummy("disk"), "notify", notify))
                .running("disk", "xen1");
    }

    private static Schedule schedule(SmallCluster cluster) {
        return Stages.schedule(cluster, Policy.PACEMAKER);
    }

    @Test
    void runningInstancesAreNotifiedBeforeAStartAndAllInstancesAfterIt() {
        assertEquals(
                List.of(
                        "disk:0_pre_notify_start_0 on xen1",
                        "disk:1_start_0 on xen2",
                        "disk:0_post_notify_start_0 on xen1 + disk:1_post_notify_start_0 on xen2"),
                Steps.inRounds(schedule(disks("true"))));
    }

    @Test
    void onlyClonesThatAskForItAreNotified() {
        assertEquals(List.of("disk:1_start_0 on xen2"), Steps.inRounds(schedule(disks("false"))));
    }

    @Test
    void aNotificationReportsWhichInstanceStartsWhere() {
        var notification =
                Steps.named(schedule(disks("true")), "disk:0_pre_notify_start_0 on xen1");
        assertEquals(Optional.of("disk:1"), notification.meta("notify_start_resource"));
        assertEquals(Optional.of("xen2"), notification.meta("notify_start_uname"));
        assertEquals(Optional.of("xen1"), notification.meta("notify_active_uname"));
    }

    @Test
    void theOtherInstancesLearnOfAStopByFencing() {
        var cluster = disks("true").withFencing().running("disk", "xen2").state("xen2", LOST);
        assertEquals(
                List.of(
                        "disk:0_pre_notify_stop_0 on xen1 + stonith-xen2-reboot on xen2",
                        "disk:0_post_notify_stop_0 on xen1"),
                Steps.inRounds(schedule(cluster)));
    }
}
