package io.systole.control.guest.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A definition takes over what its guest has, and keeps all else as it was written.
class DomainEditorTest {
    static final String DEFINED =
            """
            <domain type="kvm">
              <name>db</name>
              <!-- <disk> ask Anna first -->
              <memory unit="GiB">2</memory>
              <vcpu current="2">4</vcpu>
              <devices>
                <disk type='file' device='disk'>
                  <driver name='qemu' type='raw' cache='none'/>
                  <source file='/vms/db.img'/>
                  <backingStore/>
                  <target dev='vda' bus='virtio'/>
                </disk>
                <disk type="file" device="cdrom"><source file="/vms/a.iso"/><target dev="sda"/></disk>
                <interface type="network"><source network="lan"/></interface>
                <tpm><backend type="emulator"/></tpm>
              </devices>
            </domain>
            """;

    /// As libvirt shows that guest.
    static final String RUNNING =
            """
            <domain type='kvm' id='7'>
              <name>db</name>
              <uuid>11111111-2222-4333-8444-555555555555</uuid>
              <memory unit='KiB'>2097152</memory>
              <currentMemory unit='KiB'>2097152</currentMemory>
              <vcpu placement='static' current='2'>4</vcpu>
              <devices>
                <disk type='file' device='disk'>
                  <driver name='qemu' type='raw'/>
                  <source file='/vms/db.img' index='2'/>
                  <backingStore/>
                  <target dev='vda' bus='virtio'/>
                  <alias name='virtio-disk0'/>
                </disk>
                <disk type='file' device='cdrom'><source file='/vms/a.iso' index='1'/><target dev='sda'/><readonly/></disk>
                <interface type='bridge'><mac address='52:54:00:00:00:01'/><source network='lan' portid='1' bridge='virbr0'/><target dev='vnet3'/></interface>
                <memballoon model='virtio'/>
              </devices>
            </domain>
            """;

    static final String AFTER_SNAPSHOT =
            RUNNING.replace("type='raw'", "type='qcow2'")
                    .replace("/vms/db.img' index='2'", "/vms/db &amp; b' index='3'")
                    .replace(
                            "<backingStore/>",
                            "<backingStore type='file' index='2'><format type='raw'/><source file='/vms/db.img'/><backingStore/></backingStore>");

    private static Definition read(String text) {
        return (Definition) Definition.parse(Definition.Kind.LIBVIRT, text);
    }

    private static List<String> changes(String defined, String running) {
        return DomainComparison.between(read(defined), read(running)).stream()
                .map(it -> it.kind() + " " + it.describe())
                .toList();
    }

    private static String adopting(String defined, String running) {
        return DomainEditor.adopting(read(defined), read(running), _ -> true).text();
    }

    @Test
    void defaultsAndRunTimeDetailsAreNoDifferences() {
        assertEquals(List.of(), changes(DEFINED, RUNNING));
        assertEquals(
                List.of(),
                changes(
                        DEFINED,
                        RUNNING.replace(
                                "<alias",
                                "<mirror type='file'><source file='/vms/copy'/></mirror><alias")));
    }

    @Test
    void aSnapshotChangesOnlyItsDiskAndTheEmptyChainGoes() {
        assertEquals(
                List.of("OVERLAY /vms/db & b instead of /vms/db.img"),
                changes(DEFINED, AFTER_SNAPSHOT));
        assertEquals(
                DEFINED.replace("type='raw'", "type='qcow2'")
                        .replace("db.img'/>\n      <backingStore/>", "db &amp; b'/>"),
                adopting(DEFINED, AFTER_SNAPSHOT));
    }

    @Test
    void aChainThatTheDefinitionListsFollowsAPull() {
        String pulled = AFTER_SNAPSHOT.replaceFirst("<backingStore type.*", "<backingStore/>");
        assertEquals(
                List.of(
                        "IMAGE /vms/db & b (backed by nothing) instead of /vms/db & b (backed by /vms/db.img)"),
                changes(AFTER_SNAPSHOT, pulled));
        assertFalse(adopting(AFTER_SNAPSHOT, pulled).contains("db.img"));
        assertEquals(List.of(), changes(adopting(DEFINED, AFTER_SNAPSHOT), pulled));
    }

    @Test
    void aPivotMayLeadToAnotherKindOfStorage() {
        String moved =
                RUNNING.replaceFirst("type='file'", "type='network'")
                        .replace(
                                "<source file='/vms/db.img' index='2'/>",
                                "<source protocol='rbd' name='p/db'><host name='ceph'/></source>");
        assertEquals(List.of("IMAGE rbd:p/db instead of /vms/db.img"), changes(DEFINED, moved));
        assertTrue(adopting(DEFINED, moved).contains("<disk type='network' device='disk'>"));
        assertEquals(List.of(), changes(adopting(DEFINED, moved), moved));
    }

    @Test
    void otherChangesAreNamedAndCanBeKept() {
        String changed =
                RUNNING.replace("current='2'", "current='3'")
                        .replace(">2097152</current", ">1048576</current")
                        .replace("<source file='/vms/a.iso' index='1'/>", "")
                        .replace(
                                "<memballoon",
                                "<disk type='file'><source file='/vms/more'/><target dev='vdb'/></disk>"
                                        + "<interface type='bridge'><mac address='52:54:00:00:00:02'/><source network='dmz' bridge='virbr1'/><target dev='vnet4'/></interface><memballoon");
        assertEquals(
                List.of(
                        "MEDIUM no medium in sda instead of /vms/a.iso in sda",
                        "HARDWARE the disk vdb (/vms/more)",
                        "HARDWARE the interface 52:54:00:00:00:02 on dmz",
                        "HARDWARE 1024 MiB of memory instead of 2048 MiB of memory",
                        "HARDWARE 3 CPUs instead of 2 CPUs"),
                changes(DEFINED, changed));
        String kept = adopting(DEFINED, changed);
        assertEquals(List.of(), changes(kept, changed));
        assertTrue(
                kept.contains("ask Anna first")
                        && !kept.contains("vnet4")
                        && !kept.contains("virbr1"),
                kept);
    }

    @Test
    void theCopyOfTheStateIsNotedOnce() {
        var copy = Optional.of(new StateCopy("/vms/it's", true, "4711"));
        Definition kept =
                DomainEditor.keepingState(DomainEditor.withUuid(read(DEFINED), "4711"), copy);
        assertEquals(kept, read(kept.text()));
        assertEquals(copy, kept.stateCopy());
        assertTrue(kept.isTpmKept());
        assertEquals("4711", kept.uuid());
        assertEquals(kept, DomainEditor.keepingState(kept, copy));
    }
}
