package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.dummy;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Host;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A resource can't be stopped, so its host has to be fenced. The guests on it migrate live first.
@RealHosts
class FailedStopIT {

    @Test
    void guestsLeaveLiveBeforeTheirHostIsFenced() throws Exception {
        try (var cluster = ClusterSetup.textbook("xen1", "xen2", "xen3").start()) {
            cluster.add(guest("vm1"), guest("vm2"), guest("vm3"), dummy("broken"));
            Host host = cluster.host(cluster.where("broken"));
            for (var guest : List.of("vm1", "vm2", "vm3")) cluster.move(guest, host);
            for (var guest : List.of("vm1", "vm2", "vm3")) cluster.untilOn(guest, host);
            cluster.untilIdle();

            var watch = cluster.watch();
            cluster.eachTime("stop", "broken", "exit 1");
            cluster.disable("broken");

            until("the host is fenced", () -> !cluster.power().fencings().isEmpty());
            cluster.untilComplete();
            cluster.untilIdle();
            assertEquals(List.of(), watch.interruptions());
            assertEquals(List.of("broken"), watch.lostWithTheirHost());
        }
    }
}
