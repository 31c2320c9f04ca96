package io.systole.cli.vm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.model.Policy;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// db prefers kvm2, and app depends on it. Only their stickiness keeps both on kvm3.
class RestartTest {
    private static VmCluster onKvm3(Policy policy) {
        var vms = new VmCluster(policy, it -> it);
        // Under Pacemaker's rules a migration gets only the default timeout, and its failure
        // reboots the VM.
        if (policy == Policy.CONTINUITY) vms.expect("migrate db kvm3", 0);
        else vms.expect("migrate db kvm3", 12, "db runs on kvm3. But it was rebooted on the way.");
        vms.expect("migrate app kvm3", policy == Policy.CONTINUITY ? 0 : 12);
        return vms;
    }

    private static String host(VmCluster vms, String vm) {
        return vms.cluster.running().host(vm).orElseThrow().value();
    }

    @Test
    void aVmAndItsDependantStartWhereTheyWereAndNothingIsLeft() {
        for (Policy policy : Policy.values()) assertRestartsInPlace(policy);
    }

    private static void assertRestartsInPlace(Policy policy) {
        var vms = onKvm3(policy);
        String before = vms.configuration();
        List<Long> stops = List.of(vms.stops("db") + 1, vms.stops("app") + 1);
        vms.expect(
                "restart db --yes",
                0,
                "db stops on kvm3 and starts again there",
                "app stops on kvm3 and starts again there",
                "db runs on kvm3.");
        assertEquals(before, vms.configuration());
        vms.pass();
        assertEquals(List.of("kvm3", "kvm3"), List.of(host(vms, "db"), host(vms, "app")));
        assertEquals(stops, List.of(vms.stops("db"), vms.stops("app")));
    }

    @Test
    void aVmWhoseHostIsDrainedMeanwhileStartsOnAnother() {
        var vms = onKvm3(Policy.CONTINUITY);
        vms.expect("restart db --yes --no-wait", 0);
        vms.pass();
        vms.expect("drain kvm3", 0);
        followUp(vms);
        assertEquals("kvm2", host(vms, "db"));
        assertNotEquals("kvm3", host(vms, "app"));
        assertFalse(vms.configuration().contains("systole-restart"), vms.configuration());
    }

    @Test
    void withoutAnyFollowUpTheyStillStartWhereTheyWere() {
        var vms = onKvm3(Policy.CONTINUITY);
        String before = vms.configuration();
        vms.expect("restart db --yes --no-wait", 0);
        vms.cluster.runTo(vms.cluster.now().plus(Duration.ofHours(1)));
        assertEquals("kvm3", host(vms, "db"));
        assertEquals("kvm3", host(vms, "app"));
        followUp(vms);
        assertEquals(before, vms.configuration());
    }

    /// As systoled does.
    private static void followUp(VmCluster vms) {
        var cluster = vms.cluster;
        for (int step = 0;
                step < 3 && PendingChanges.hasUnfinishedRequests(cluster.document());
                step++) {
            PendingChanges.due(ClusterView.of(cluster.document(), cluster.now(), Policy.CONTINUITY))
                    .ifPresent(it -> cluster.change(cluster.document(), it));
            vms.pass();
        }
    }
}
