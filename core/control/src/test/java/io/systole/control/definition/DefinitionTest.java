package io.systole.control.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.systole.control.definition.Definition.Disk;
import io.systole.control.definition.Definition.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class DefinitionTest {
    private static Definition valid(String text) {
        return assertInstanceOf(Definition.class, Definition.parse(Kind.of(text), text));
    }

    private static int invalidLine(String text) {
        return assertInstanceOf(Parsed.Invalid.class, Definition.parse(Kind.of(text), text)).line();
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
                        new Disk("/a & b", true),
                        new Disk("/base", false),
                        new Disk("/dev/drbd0", true),
                        new Disk("p/v", true),
                        new Disk("/x.iso", false)),
                domain.disks());
        assertEquals(4096, domain.memory());
        assertEquals(2, domain.cpus());
        assertEquals(1, domain.warnings().size());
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
                List.of(
                        new Disk("/dev/vg/mail", true),
                        new Disk("/srv/b.img", true),
                        new Disk("/x.iso", false)),
                guest.disks());
    }

    @Test
    void aXenSyntaxErrorHasItsLine() {
        assertEquals(2, invalidLine("name = 'a'\nmemory = 1G\n"));
        assertEquals(3, invalidLine("name = 'a'\n\ndisk = [ 'x'\nmemory = 1\n"));
    }
}
