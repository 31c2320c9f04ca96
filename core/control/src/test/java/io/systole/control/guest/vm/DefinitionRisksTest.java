package io.systole.control.guest.vm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.document.Element;
import io.systole.control.Documents;
import io.systole.control.cluster.report.VmFinding.Kind;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.PathLocation;
import io.systole.control.guest.migration.PrecheckResult.Found;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefinitionRisksTest {
    private static final String DOMAIN =
            "<domain type='kvm'>\n<name>db</name>\n<memory>1048576</memory><devices>%s</devices></domain>";

    /// Returns the subjects of the findings of one kind, on a host where each path is a block device.
    private static List<String> found(Kind kind, String text) {
        var definition = (Definition) Definition.parse(Definition.Kind.of(text), text);
        var storage =
                new StorageResources(
                                new Snapshot(
                                        Documents.settled(), Instant.EPOCH, _ -> Policy.CONTINUITY),
                                new NodeName("kvm1"))
                        .on(path -> new PathLocation(true, "block", List.of(path)));
        return new DefinitionRisks("db", definition, storage)
                .ofRunning(_ -> true).stream()
                        .filter(it -> it.kind() == kind)
                        .map(it -> it.subject())
                        .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    <disk type='nvme'><source type='pci'/><target dev='vda'/></disk>                    | the disk vda (nvme)
                    <disk type='vhostvdpa'><source dev='/dev/vhost-vdpa-0'/><target dev='vdb'/></disk> | the disk vdb (vhostvdpa)
                    <hostdev type='scsi'><source><adapter name='scsi_host2'/></source></hostdev>       | the disk at scsi_host2
                    <disk type='block'><source dev='/dev/pmem0'/></disk>                               | /dev/pmem0
                    <disk type='block'><source dev='/dev/disk/by-path/pci-0000:00:17.0-ata-2'/></disk> | /dev/disk/by-path/pci-0000:00:17.0-ata-2
                    """)
    void aDeviceOfOneHostIsALocalDisk(String device, String subject) {
        assertEquals(List.of(subject), found(Kind.LOCAL_DISK, DOMAIN.formatted(device)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    <hostdev type='scsi'><source protocol='iscsi' name='iqn/1'/></hostdev>
                    <disk type='block'><source dev='/dev/disk/by-id/wwn-0x5000'/></disk>
                    <disk type='block'><source dev='/dev/mdata/db'/></disk>
                    <disk type='block'><source dev='/dev/disk/by-path/ip-10.0.0.1:3260-iscsi-iqn-lun-1'/></disk>
                    <disk type='block'><source dev='/dev/disk/by-path/pci-0000:05:00.0-fc-0x5005-lun-1'/></disk>
                    """)
    void aDiskThatHostsCanShareIsNotLocal(String device) {
        assertEquals(List.of(), found(Kind.LOCAL_DISK, DOMAIN.formatted(device)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    <tpm><backend type='emulator'><encryption secret='4711'/></backend></tpm>
                    <disk><source file='/a'><encryption format='luks'><secret uuid='4711'/></encryption></source></disk>
                    <disk><auth username='me'><secret usage='4711'/></auth><source protocol='rbd' name='a/b'/></disk>
                    """)
    void aSecretOfLibvirtIsReportedAsNotChecked(String device) {
        assertEquals(
                List.of("the libvirt secret 4711"),
                found(Kind.NOT_CHECKED, DOMAIN.formatted(device)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    script=block-iscsi,vdev=xvda,target=iqn=a,user=me,password=sesame | disk xvda (block-iscsi)
                    vdev=xvdb,backendtype=qdisk,target=iscsi://me%sesame@san/iqn/1    | disk xvdb (iscsi)
                    vdev=xvdc,backendtype=qdisk,target=rbd:pool/db:key=sesame         | disk xvdc (rbd)
                    https://me:sesame@server/cd.iso,raw,hdc,cdrom                     | disk hdc (https)
                    """)
    void aXenDiskOnTheNetworkIsNamedWithoutItsPassword(String disk, String subject) {
        String text = "name = 'db'\nmemory = 512\ndisk = ['%s']\n".formatted(disk);
        assertEquals(List.of(subject), found(Kind.NOT_CHECKED, text));
        assertEquals(List.of(), ((Definition) Definition.parse(Definition.Kind.XEN, text)).uses());
    }

    @Test
    void storageThatHasOnlyTheUefiVariablesIsUsed() {
        String text =
                DOMAIN.formatted("")
                        .replace(
                                "<devices>",
                                "<os><loader type='pflash'>/ovmf</loader><nvram>/srv/db.fd</nvram></os><devices>");
        Element mount =
                Element.of(
                                "primitive",
                                "id",
                                "srv",
                                "class",
                                "ocf",
                                "provider",
                                "heartbeat",
                                "type",
                                "Filesystem")
                        .adding(
                                Element.of("instance_attributes", "id", "srv-parameters")
                                        .adding(
                                                Element.pair(
                                                        "srv-directory", "directory", "/srv")));
        Element document =
                Documents.settled()
                        .changingChild(
                                "configuration",
                                it -> it.changingChild("resources", all -> all.adding(mount)));
        var storage =
                new StorageResources(
                                new Snapshot(document, Instant.EPOCH, _ -> Policy.CONTINUITY),
                                new NodeName("kvm1"))
                        .on(path -> new PathLocation(true, "ext4", List.of(path)));
        assertEquals(
                List.of(new Found("db", Kind.STORAGE_NOT_ORDERED, "srv")),
                new DefinitionRisks(
                                "db",
                                (Definition) Definition.parse(Definition.Kind.of(text), text),
                                storage)
                        .ofRunning(_ -> false));
    }
}
