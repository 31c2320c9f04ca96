package io.systole.host.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.guest.migration.Hypervisor;
import io.systole.host.protocol.HypervisorLoad;
import io.systole.model.GuestKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What only QEMU's driver does. [GuestDriverContractTest] has the rest.
class QemuDriverTest {
    private final FakeHypervisor qemu;
    private final GuestDriver driver;

    QemuDriverTest(@TempDir Path root) {
        qemu = new FakeHypervisor(GuestKind.QEMU, root);
        driver = qemu.vm().driver();
    }

    @Test
    void aLibvirtWithoutGuestsIsNotAskedBecauseThatWouldStartIt() throws IOException {
        Files.delete(qemu.host.root().resolve("run/libvirt/qemu/www.xml"));
        assertEquals(List.of(), driver.list(Map.of()));
        assertEquals(HypervisorLoad.NONE, driver.load(Map.of()));
        assertEquals(List.of(), qemu.calls);
    }

    @Test
    void aGuestThatHasLeftIsToldFromALibvirtThatFails() throws IOException {
        qemu.error = "error: failed to get domain 'www'";
        assertTrue(assertInstanceOf(Hypervisor.Unknown.class, driver.job("www")).isGuestGone());
        qemu.error = "error: failed to connect to the hypervisor";
        assertThrows(IOException.class, () -> driver.job("www"));
    }

    @Test
    void anAbortEndsOnlyTheVirshOfThisRunningGuestThatWaitsForALostHost() throws IOException {
        qemu.members = "1 kvm1 member\n3 kvm3 lost";
        assertTrue(endsVirsh("web", "kvm3"));
        assertFalse(endsVirsh("web", "kvm1"));
        assertFalse(endsVirsh("web2", "kvm3"));
        qemu.flags = "--p---";
        assertFalse(endsVirsh("web", "kvm3"));
    }

    private boolean endsVirsh(String resource, String target) throws IOException {
        qemu.calls.clear();
        qemu.send(1);
        qemu.host.process(
                80,
                1,
                0,
                "virsh --connect=qemu:///system --quiet migrate --live www qemu+ssh://%s/system"
                        .formatted(target));
        qemu.host.file(
                "proc/80/environ",
                "OCF_RESOURCE_INSTANCE=%s\0OCF_RESKEY_CRM_meta_migrate_target=%s\0"
                        .formatted(resource, target));
        driver.abort("web", "www");
        assertFalse(qemu.isMigrating);
        return qemu.calls.contains("kill -TERM 80");
    }
}
