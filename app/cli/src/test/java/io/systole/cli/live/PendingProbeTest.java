package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cli.Output;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.Drain;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// web runs on kvm1, and is being probed, as after a clean-up or a changed parameter. No command takes the probe for its result.
class PendingProbeTest extends TextbookCommands {
    private void probeOn(NodeName host) {
        cluster.cleanUp("web", host);
        for (int steps = 0; !ActiveOnHost.in(cluster.document()).isBusy(host); steps++) {
            assertFalse(steps > 100, "no probe has begun");
            cluster.step();
        }
    }

    @Test
    void itMigratesToAHostThatProbesIt() {
        probeOn(KVM3);
        expect("migrate web kvm3", 0, "web runs on kvm3");
        assertNothingStopped();
    }

    @Test
    void itIsRelocatedToAHostThatProbesIt() {
        probeOn(KVM3);
        expect("relocate web kvm3 --yes", 0);
        assertEquals(Optional.of(KVM3), host("web"));
    }

    @Test
    void aDrainDoesNotNoteItOnAnotherHost() {
        probeOn(KVM3);
        expect("drain kvm3", 0);
        assertEquals(List.of("mail"), Drain.ran(cluster.document(), KVM3));
    }

    @Test
    void aMaintenanceRunLeavesItOnItsOwnHost() {
        probeOn(KVM3);
        expect("maintenance run kvm3 --work true", 0);
        assertEquals(Optional.of(KVM1), host("web"));
        assertEquals(0, cluster.running().counters("web", cluster.now()).migrations());
    }

    @Test
    void itReturnsToItsOwnHostAfterADrain() {
        probeOn(KVM1);
        expect("drain kvm1", 0);
        expect("undrain kvm1", 0);
        assertEquals(Optional.of(KVM1), host("web"));
        assertNothingStopped();
    }

    @Test
    void startWaitsForTheResult() {
        expect("depend web --on mail", 0);
        expect("stop mail --yes", 0);
        probeOn(KVM3);
        type("start web");
        assertNotReported("runs already");
        assertTrue(Output.shows(out + err, "web does not start"), out + err);
    }
}
