package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.Drain;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// web runs on kvm1, and is being probed on kvm3, as after a clean-up or a changed parameter. No command takes it for running there.
class PendingProbeTest extends TextbookCommands {
    @BeforeEach
    void probe() {
        cluster.cleanUp("web", KVM3);
        for (int steps = 0; !ActiveOnHost.in(cluster.document()).isBusy(KVM3); steps++) {
            assertFalse(steps > 100, "no probe has begun");
            cluster.step();
        }
    }

    @Test
    void itMigratesToThatHost() {
        expect("migrate web kvm3", 0, "web runs on kvm3");
        assertNothingStopped();
    }

    @Test
    void itIsRelocatedToThatHost() {
        expect("relocate web kvm3 --yes", 0);
        assertEquals(Optional.of(KVM3), host("web"));
    }

    @Test
    void itDoesNotReturnToThatHostAfterADrain() {
        expect("drain kvm3", 0);
        assertEquals(List.of("mail"), Drain.ran(cluster.document(), KVM3));
    }

    @Test
    void aMaintenanceRunLeavesItOnItsOwnHost() {
        expect("maintenance run kvm3 --work true", 0);
        assertEquals(Optional.of(KVM1), host("web"));
        assertEquals(0, cluster.running().counters("web", cluster.now()).migrations());
    }
}
