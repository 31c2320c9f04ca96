package io.systole.cli.vm;

import static io.systole.cli.vm.VmCluster.HOSTS;
import static io.systole.cli.vm.VmCluster.xml;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.model.Policy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What `add --file` makes of the things that a guest uses of its host.
class HostUsesTest {
    private static final String STORAGE =
            """
            <clone id="san-clone"><primitive id="san" class="ocf" provider="heartbeat" type="LVM-activate">
              <instance_attributes id="s"><nvpair id="sv" name="vgname" value="my-san"/></instance_attributes></primitive></clone>
            <clone id="r0-clone"><meta_attributes id="rm"><nvpair id="rp" name="promotable" value="true"/></meta_attributes>
              <primitive id="r0" class="ocf" provider="linbit" type="drbd">
              <instance_attributes id="r"><nvpair id="rr" name="drbd_resource" value="r0"/></instance_attributes></primitive></clone>
            <clone id="lun-clone"><primitive id="lun" class="ocf" provider="heartbeat" type="iscsi">
              <instance_attributes id="i"><nvpair id="it" name="target" value="iqn.a:b"/></instance_attributes></primitive></clone>
            """;

    private final VmCluster vms =
            new VmCluster(
                    Policy.CONTINUITY, it -> it.replace("<resources>", "<resources>" + STORAGE));

    @TempDir Path directory;

    private String adding(String text, String... existing) throws IOException {
        vms.hosts.files.put("/nfs/new", "");
        for (String file : existing) HOSTS.forEach(it -> vms.hosts.files.put(it + ":" + file, ""));
        return "add --stopped --file " + Files.writeString(directory.resolve("new.xml"), text);
    }

    private String withDisk(String disk) throws IOException {
        return adding(xml("new", disk), disk);
    }

    private static String with(String device) {
        return xml("new", "/nfs/new").replace("<devices>", "<devices>" + device);
    }

    private void assertConfigured(String part) {
        assertTrue(vms.configuration().contains(part), vms::configuration);
    }

    @Test
    void aDeviceIsKnownByEachOfItsNames() throws IOException {
        for (String name :
                List.of(
                        "/dev/my-san/new",
                        "/dev/mapper/my--san-new",
                        "/dev/disk/by-id/dm-name-my--san-new"))
            vms.expect(withDisk(name) + " --plan", 10, "new starts after san-clone");
        vms.expect(
                withDisk("/dev/disk/by-path/ip-10.0.0.1:3260-iscsi-iqn.a:b-lun-0") + " --plan",
                10,
                "new starts after lun-clone");
        vms.expect(withDisk("/dev/mapper/my--san--2-new") + " --plan", 10);
        assertFalse(vms.output.contains("starts after"), vms.output);
    }

    @Test
    void aDrbdDeviceNeedsThePromotedRole() throws IOException {
        vms.expect(withDisk("/dev/drbd7") + " --plan", 10, "new is not tied to its promoted role");
        vms.expect(withDisk("/dev/drbd/by-res/r0/0"), 0, "only where r0-clone is promoted");
        assertConfigured("first-action=\"promote\" then-action=\"start\"");
        assertConfigured("with-rsc-role=\"Promoted\"");
    }

    @Test
    void aSharedDirectoryIsDataLikeADisk() throws IOException {
        String share =
                with(
                        "<filesystem><driver type='virtiofs'/><source dir='/home/share'/></filesystem>");
        vms.expectRefusal(
                adding(share, "/home/share"),
                12,
                "its shared directory /home/share is local",
                "virtiofs");
        vms.expect(adding(share) + " --force", 0, "(virtiofs), which may prevent live migration");
    }

    @Test
    void aVmThatCannotMigrateIsNotAllowedTo() throws IOException {
        vms.expect(
                adding(with("<interface type='hostdev'/>")),
                0,
                "uses a device of its host",
                "a drain stops it");
        assertConfigured(
                "new-meta_attributes-allow-migrate\" name=\"allow-migrate\" value=\"false\"");
    }

    @Test
    void anOptionalImageMayBeMissingButKeepsItsStorageBusy() throws IOException {
        vms.expect(
                adding(
                        with(
                                "<disk device='cdrom'><source file='/srv/vms/a.iso' startupPolicy='optional'/></disk>")),
                0,
                "new starts after store-clone");
    }

    @Test
    void onlyUefiVariablesThatAreLocalGetACopy() throws IOException {
        vms.expect(
                adding(with("").replace("<devices>", "<os><nvram>/opt/v.fd</nvram></os><devices>"))
                        + " --plan",
                10,
                "UEFI variables of new local",
                "/nfs/systole-state");
        vms.expect(
                adding(
                                with("").replace(
                                                "<devices>",
                                                "<os><nvram>/srv/vms/v.fd</nvram></os><devices>"))
                        + " --plan",
                10,
                "new starts after store-clone");
        assertFalse(vms.output.contains("UEFI"), vms.output);
    }

    @Test
    void aFileFromWindowsIsReadAndGetsItsNote() throws IOException {
        vms.expect(
                adding(
                        "\uFEFF"
                                + with("<tpm><backend type='emulator'/></tpm>")
                                        .replace("\n", "\r\n")),
                0,
                "/nfs/systole-state");
    }

    @Test
    void aXenGuestUnderLibvirtGetsItsOwnUri() throws IOException {
        vms.expect(adding(with("").replace("'kvm'", "'xen'")), 0, "hypervisor=xen:///system");
    }

    @Test
    void aFileSystemThatLibvirtDoesNotTakeForSharedIsNamed() throws IOException {
        vms.expect(
                withDisk("/srv/vms/new") + " --plan",
                10,
                "libvirt does not take ext4 for shared storage");
    }

    @Test
    void theCommandThatAllowsAnUnsafeMigrationKeepsTheOtherOptions() throws IOException {
        vms.expect(
                withDisk("/srv/vms/new") + " --param migrate_options=--tls --plan",
                10,
                "`crm_resource --resource new --set-parameter migrate_options '--parameter-value=--tls --unsafe'`");
    }
}
