package io.systole.control.guest.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.guest.definition.Definition.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class DefinitionTest {
    private static Definition valid(String text) {
        return assertInstanceOf(Definition.class, Definition.parse(Kind.of(text), text));
    }

    private static int invalidLine(String text) {
        return assertInstanceOf(ParseResult.Invalid.class, Definition.parse(Kind.of(text), text))
                .line();
    }

    @Test
    void aDomainNeedsItsFilesDevicesAndVolumesButNoNetworkDisk() {
        Definition domain =
                valid(
                        """
                        <domain type='kvm'>
                          <name>db</name>
                          <memory>4194304</memory>
                          <vcpu current='2'>8</vcpu>
                          <os><nvram>/var/lib/libvirt/qemu/nvram/db_VARS.fd</nvram></os>
                          <devices>
                            <disk type='file'><source file='/a &amp; b'/><backingStore><source file='/base'/></backingStore></disk>
                            <disk type='block'><source dev='/dev/drbd0'/></disk>
                            <disk type='volume'><source pool='p' volume='v'/></disk>
                            <disk type='network'><source protocol='rbd' name='p/db'/></disk>
                            <disk type='file' device='cdrom'><source file='/x.iso'/></disk>
                            <disk type='file' device='cdrom'><source file='/y.iso' startupPolicy='optional'/></disk>
                            <disk type='file' device='cdrom'/>
                          </devices>
                        </domain>
                        """);
        assertEquals(
                List.of(
                        "DISK /a & b",
                        "READ_ONLY /base",
                        "DISK /dev/drbd0",
                        "DISK p/v",
                        "READ_ONLY /x.iso",
                        "OPTIONAL /y.iso",
                        "NVRAM /var/lib/libvirt/qemu/nvram/db_VARS.fd"),
                uses(domain));
        assertEquals(4096, domain.memory());
        assertEquals(2, domain.cpus());
        assertEquals(List.of(), domain.obstacles());
    }

    @Test
    void aSecondNameThatWouldConfuseTheAgentIsInvalid() {
        assertEquals(
                2,
                invalidLine(
                        "<domain>\n<name>db</name>\n<metadata>\n<name>x</name>\n</metadata><memory>1</memory></domain>"));
    }

    @Test
    void xenDisksAreReadInEachSyntax() {
        Definition guest =
                valid(
                        """
                        # name = "old"
                        name = 'mail' # the server
                        memory = "512"; vcpus = 2
                        vnuma = [ [ "pnode=0" ], [ "pnode=1" ] ]
                        disk = [
                          'phy:/dev/vg/mail,xvda,w',  # not this, /commented
                          "format=raw, vdev=xvdb, access=rw, target=/srv/b.img",
                          'file:/x.iso,hdc:cdrom,r', 'drbd:mail,xvdc,w', ',raw,hdd,cdrom',
                        ]
                        """);
        assertEquals("mail", guest.name());
        assertEquals(512, guest.memory());
        assertEquals(2, guest.cpus());
        assertEquals(
                List.of("DISK /dev/vg/mail", "DISK /srv/b.img", "READ_ONLY /x.iso"), uses(guest));
        assertEquals(List.of("disk xvdc (drbd)"), guest.unchecked());
    }

    private static List<String> uses(Definition definition) {
        return definition.uses().stream().map(it -> it.role() + " " + it.source()).toList();
    }

    private static Definition with(String top, String devices) {
        return valid(
                "<domain type='kvm'>\n<name>db</name>\n<uuid>0123456789ABCDEF0123456789abcdef</uuid><memory>1</memory>%s<devices>%s</devices></domain>"
                        .formatted(top, devices));
    }

    @Test
    void aDeviceOfTheHostPreventsAMigrationInEachOfItsForms() {
        for (String device :
                List.of(
                        "<hostdev mode='subsystem' type='mdev'/>",
                        "<hostdev type='usb'/>",
                        "<interface type='hostdev'/>",
                        "<interface type='vdpa'/>",
                        "<disk type='nvme'/>",
                        "<tpm><backend type='passthrough'/></tpm>",
                        "<input type='evdev'/>",
                        "<serial type='dev'/>",
                        "<shmem name='a'/>",
                        "<disk><transient/></disk>"))
            assertFalse(with("", device).canMigrate(), device);
        for (String device :
                List.of(
                        "<interface type='hostdev'><teaming type='transient'/></interface>",
                        "<shmem role='master'/>",
                        "<serial type='file'><source path='/log'/></serial>"))
            assertEquals(List.of(), with("", device).obstacles(), device);
        for (String setting :
                List.of("pci = [ '03:00.0' ]", "usbdevice = [ 'host:1.2' ]", "nomigrate = 1"))
            assertFalse(valid("memory = 1\n" + setting).canMigrate(), setting);
        assertTrue(valid("memory = 1\npci = [ ]\nusbdevice = 'tablet'").canMigrate());
    }

    @Test
    void anInvariantTscNeedsAFrequency() {
        String cpu = "<cpu><feature policy='require' name='invtsc'/></cpu>";
        assertFalse(with(cpu, "").canMigrate());
        assertTrue(
                with(cpu + "<clock><timer name='tsc' frequency='2000000000'/></clock>", "")
                        .canMigrate());
        assertTrue(with(cpu.replace("require", "disable"), "").canMigrate());
    }

    @Test
    void aVarstoreReplacesTheNvram() {
        assertEquals(
                List.of("NVRAM /var/lib/libvirt/qemu/varstore/db.json"),
                uses(with("<os firmware='efi'><varstore template='/t.json'/></os>", "")));
        assertEquals(
                List.of("NVRAM /v.json"),
                uses(with("<os firmware='efi'><varstore path='/v.json'/></os>", "")));
    }

    @Test
    void stateFilesAreFoundWhereLibvirtPutsThem() {
        assertEquals(
                List.of(
                        "TPM_STATE /var/lib/libvirt/swtpm/01234567-89ab-cdef-0123-456789abcdef/tpm2/tpm2-00.permall",
                        "NVRAM /var/lib/libvirt/qemu/nvram/db_VARS.fd"),
                uses(
                        with(
                                "<os firmware='efi'/>",
                                "<tpm><backend type='emulator' version='2.0'/></tpm>")));
        assertEquals(
                List.of("TPM_STATE /t/tpm2-00.permall", "NVRAM /v.fd"),
                uses(
                        with(
                                "<os><nvram type='file'><source file='/v.fd'/></nvram></os>",
                                "<tpm><backend type='emulator'><source type='dir' path='/t'/></backend></tpm>")));
        assertEquals(
                List.of(), uses(with("<os firmware='efi'><loader stateless='yes'/></os>", "")));
    }

    @Test
    void withABootloaderAKernelIsInsideTheGuest() {
        assertEquals(
                List.of(), uses(valid("memory = 1\nbootloader = 'pygrub'\nkernel = '/boot/k'")));
        assertEquals(List.of("READ_ONLY /boot/k"), uses(valid("memory = 1\nkernel = '/boot/k'")));
        assertEquals(
                List.of(),
                uses(with("<bootloader>pygrub</bootloader><os><kernel>/boot/k</kernel></os>", "")));
    }

    @Test
    void anUnknownElementWithAPathIsNotChecked() {
        assertEquals(
                List.of("<memory> with /dev/dax0", "<novel> with /srv/x"),
                with(
                                "",
                                "<memory model='nvdimm'><source><path>/dev/dax0</path></source></memory><novel><source file='/srv/x'/></novel><sound model='ich9'/>")
                        .unchecked());
    }

    @Test
    void aXenSyntaxErrorHasItsLine() {
        assertEquals(2, invalidLine("name = 'a'\nmemory = 1G\n"));
        assertEquals(3, invalidLine("name = 'a'\n\ndisk = [ 'x'\nmemory = 1\n"));
    }
}
