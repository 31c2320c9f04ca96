package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.IPMI;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Fencing;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A host freezes and is fenced by the standard IPMI agent. Its guest starts elsewhere, and no other guest is interrupted.
@RealHosts({GUESTS, IPMI})
class ManagementControllerIT {

    @Test
    void aFrozenHostIsFencedAndComesBack() throws Exception {
        try (var cluster =
                ClusterSetup.textbook("xen1", "xen2")
                        .fencing(Fencing.MANAGEMENT_CONTROLLERS)
                        .start()) {
            cluster.add(guest("vm1"), guest("vm2"));
            Host frozen = cluster.host("xen2");
            cluster.move("vm1", cluster.host("xen1"));
            cluster.move("vm2", frozen);
            cluster.untilOn("vm2", frozen);
            cluster.untilIdle();

            var watch = cluster.watch();
            frozen.freeze();
            until("it is fenced", () -> !cluster.power().fencings().isEmpty());
            until("it is back", frozen::isOn);
            cluster.untilComplete();
            cluster.untilIdle();
            assertEquals(List.of(), watch.interruptions());
            assertEquals(List.of("vm2"), watch.lostWithTheirHost());
        }
    }
}
