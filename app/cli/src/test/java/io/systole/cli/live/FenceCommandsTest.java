package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.cluster.edit.Drain;
import java.util.ArrayList;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Fencing on request, and what is known of it.
class FenceCommandsTest extends SimulatedCommands {
    @Test
    void aVmIsRecoveredIfItsHostIsFencedDuringItsMigration() {
        cluster.change(cluster.document(), Drain.begin(cluster.document(), XEN2, cluster.now()));

        assertEquals(0, type("fence xen2 --yes --timeout 5m"), () -> out + err);
        assertEquals(XEN1, host("domU2").orElseThrow());
    }

    @Test
    void aFencingThatInterruptsNeedsAYes() {
        assertEquals(11, type("fence xen2 --plan"));
        assertReported("domU2 is lost with xen2 and starts again on xen1.");
        assertEquals(11, type("fence xen2"));
        assertEquals(Optional.of(XEN2), host("domU2"));
        assertEquals(0, type("fence xen2 --yes --reason stuck"));
        assertReported("xen2 was fenced.");
        assertFalse(cluster.document().toString().contains("stuck"));
    }

    @Test
    void anEmptyHostIsFencedForATestAndTheProofIsListed() {
        assertEquals(0, type("fence status"));
        assertReported("xen2  fence-xen2  not since the cluster started");
        assertEquals(12, type("fence test xen2"));
        assertTrue(err.contains("To test it, drain xen2"), err);
        type("drain xen2");
        assertEquals(0, type("fence test xen2"));
        assertReported("xen2 can be fenced: it took ");
        assertEquals(0, type("fence status"));
        assertReported("by xen1");
        assertNothingStopped();
    }

    @Test
    void aHostThatIsOnlineCannotBeConfirmedToBeOff() {
        assertEquals(12, type("fence confirm xen2 --yes"));
        cluster.membership().breakDown(XEN2);
        cluster.runTo(cluster.now().plusSeconds(3));
        assertEquals(11, type("fence confirm xen2"));
        assertTrue(err.contains("its VMs run twice"), err);
        var noted = new ArrayList<Optional<String>>();
        cluster.watch(document -> noted.add(Drain.reason(document, XEN2)));
        assertEquals(0, type("fence confirm xen2 --yes --reason seen"));
        assertTrue(noted.contains(Optional.of("seen")), noted::toString);
        assertEquals(Optional.empty(), Drain.reason(cluster.document(), XEN2));
    }

    @Test
    void withoutAHostTheUseIsExplained() {
        assertEquals(64, type("fence"));
        assertEquals(66, type("fence xen9"));
    }

    @Test
    void aDrainKeepsItsOwnReason() {
        assertEquals(0, type("drain xen2 --reason kernel"));
        assertEquals(0, type("fence xen2 --yes --reason stuck"));
        assertEquals(Optional.of("kernel"), Drain.reason(cluster.document(), XEN2));
    }

    @Test
    void aDrainWithoutAReasonDoesNotGetThatOfAFencing() {
        assertEquals(0, type("drain xen2"));
        assertEquals(0, type("fence xen2 --yes --reason stuck"));
        assertEquals(Optional.empty(), Drain.reason(cluster.document(), XEN2));
    }
}
