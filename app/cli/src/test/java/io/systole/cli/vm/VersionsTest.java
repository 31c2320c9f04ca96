package io.systole.cli.vm;

import static io.systole.cli.vm.VmCluster.DB;
import static io.systole.cli.vm.VmCluster.HOSTS;
import static io.systole.cli.vm.VmCluster.xml;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.cluster.workflow.EarlierConfiguration;
import io.systole.control.guest.definition.DefinitionCopy;
import io.systole.model.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which copy of a definition counts.
class VersionsTest {
    private static final NodeName KVM3 = new NodeName("kvm3");
    private static final String FIRST = xml("db", "/srv/vms/db");
    private static final String SECOND = xml("db", "/srv/vms/other");

    private final VmCluster vms = new VmCluster();

    @TempDir Path directory;

    @BeforeEach
    void addAnotherImage() {
        for (String host : HOSTS) vms.hosts.files.put(host + ":/srv/vms/other", "");
    }

    private String editTo(String text) throws IOException {
        return "edit db --file " + Files.writeString(directory.resolve("db.xml"), text);
    }

    private void assertEverywhere(String text) {
        for (String host : HOSTS) assertEquals(text, vms.hosts.files.get(host + ":" + DB), host);
    }

    private void editWithoutKvm3() throws IOException {
        vms.expect(
                "edit --sync", 0, "From now on Systole keeps the definition of db and app current");
        vms.cluster.membership().shutDown(KVM3);
        vms.pass();
        vms.hosts.unreachable.add("kvm3");
        vms.expect(
                editTo(SECOND),
                0,
                "From its next start on, db uses /srv/vms/other instead of /srv/vms/db.");
        vms.hosts.unreachable.clear();
    }

    @Test
    void aHostThatHasMissedAnEditIsNotedAndNeverCounts() throws IOException {
        editWithoutKvm3();
        assertEquals(List.of(KVM3), vms.notes().outdatedHosts());
        assertEquals("disk:vda", vms.notes().pendingEdits().getFirst().device());
        vms.expectRefusal("edit db --sync --from kvm3", 12, "kvm2 has a newer version");
        vms.expect("edit --sync", 0);
        assertEverywhere(SECOND);
        assertEquals(List.of(), vms.notes().outdatedHosts());
    }

    @Test
    void aVersionThatWasNeverRecordedReplacesThatOfTheVmsHostOnlyOnRequest() {
        vms.expect("edit --sync", 0);
        var unrecorded = DefinitionCopy.next(SECOND, vms.notes().version().stream());
        var former = DefinitionCopy.next(FIRST, Stream.empty());
        vms.hosts.execute(KVM3, List.of(unrecorded.write(DB, Optional.of(former))));
        vms.expectRefusal("edit --sync", 12, "differs between kvm2 and kvm3");
        vms.expect("edit db --sync --from kvm2", 0);
        assertEverywhere(FIRST);
        assertEquals(3, vms.notes().version().orElseThrow().number());
    }

    @Test
    void anOutdatedCopyThatIsTheOnlyOneNeedsForce() throws IOException {
        editWithoutKvm3();
        vms.hosts.files.keySet().removeAll(List.of("kvm1:" + DB, "kvm2:" + DB));
        vms.expectRefusal("edit db --sync", 12, "No host that answers has the current version");
        vms.expect("edit db --sync --force", 0);
        assertEverywhere(FIRST);
        assertEquals(3, vms.notes().version().orElseThrow().number());
    }

    @Test
    void anEditByHandIsOverwrittenOrSpreadOnlyOnRequest() throws IOException {
        vms.expect("edit --sync", 0);
        vms.hosts.files.put("kvm1:" + DB, SECOND);
        vms.expectRefusal("edit --sync", 12, "the one on kvm1 may be newer or edited by hand");
        vms.expectRefusal(editTo(FIRST.replace(">3<", ">4<")), 12, "kvm1");
        vms.expect("edit db --sync --from kvm1", 0);
        assertEquals("disk:vda", vms.notes().pendingEdits().getFirst().device());
        assertEverywhere(SECOND);
    }

    @Test
    void withoutVersionsAYoungerCopyIsNotOverwrittenByThatOfTheVmsHost() {
        vms.hosts.files.put("kvm1:" + DB, SECOND);
        vms.hosts.times.put("kvm1:" + DB, 1);
        vms.expectRefusal("edit --sync", 12, "differs between kvm2 and kvm1");
    }

    @Test
    void aFileFromBeforeASnapshotIsRefused() throws IOException {
        String overlay =
                SECOND.replace(
                        "<target",
                        "<backingStore><source file='/srv/vms/db'/></backingStore><target");
        vms.hosts.guests.put("kvm2:db", overlay);
        vms.expect("edit db --from-guest", 0, "now has /srv/vms/other instead of /srv/vms/db");
        vms.expectRefusal(
                editTo(FIRST.replace(">3<", ">4<")),
                12,
                "since a snapshot or a pivot db writes to /srv/vms/other");
    }

    private void stopAfterAPivot() {
        stopAfterAPivot("/srv/vms/other", "/srv/vms/db");
    }

    private void stopAfterAPivot(String former, String newer) {
        vms.expect("stop db --yes", 0);
        vms.configure(it ->
                it.replace(
                        "<nvpair id=\"db-live\"",
                        "<nvpair id='o' name='disks-followed' value='vda is %s instead of %s'/><nvpair id=\"db-live\""
                                .formatted(newer, former)));
    }

    @Test
    void aFileFromBeforeAPivotIsRefusedForAStoppedVmToo() throws IOException {
        stopAfterAPivot();
        vms.expectRefusal(editTo(SECOND), 12, "db writes to /srv/vms/db");
        vms.expect(editTo(SECOND) + " --force", 0);
    }

    @Test
    void theFormerImageMayBeNamedOnceNoHostHasTheNewerOne() throws IOException {
        stopAfterAPivot();
        vms.hosts.files.keySet().removeAll(List.of("kvm1:/srv/vms/db", "kvm2:/srv/vms/db"));
        vms.expectRefusal(editTo(SECOND), 12, "db writes to /srv/vms/db");
        vms.hosts.files.remove("kvm3:/srv/vms/db");
        vms.expect(editTo(SECOND), 0, "db uses /srv/vms/other instead of /srv/vms/db");
    }

    /// The newer image may be on storage that is not mounted, or a volume that is not active.
    @ParameterizedTest
    @CsvSource({
        "/srv/vms/other, /mnt/vms/db, true",
        "/dev/vg/old, /dev/vg/new, true",
        "/mnt/vms/old, /mnt/vms/new, false"
    })
    void anImageThatOnlySeemsToBeDeletedStillCounts(
            String former, String newer, boolean isFormerThere) throws IOException {
        for (String host : HOSTS) {
            vms.hosts.files.put(host + ":" + DB, xml("db", newer));
            if (isFormerThere) vms.hosts.files.put(host + ":" + former, "");
        }
        stopAfterAPivot(former, newer);
        vms.expectRefusal(editTo(xml("db", former)), 12, "db writes to " + newer);
    }

    @Test
    void libvirtsOwnDefinitionCountsOnlyIfItWasChanged() {
        vms.hosts.guests.put("kvm2:db", FIRST);
        vms.hosts.domains.put("kvm2:db", FIRST.replace(">3<", ">4<"));
        vms.expect("edit db --from-guest --plan", 10);
        assertFalse(vms.output.contains("CPUs"), vms.output);
        vms.report(VmFinding.Kind.LIBVIRT_CHANGED, "4 CPUs instead of 3 CPUs");
        vms.expect(
                "edit db --from-guest",
                0,
                "now has 4 CPUs instead of 3 CPUs",
                "still runs with the former definition");
        assertEquals(Set.of("kvm2:db"), vms.hosts.undefined);
    }

    @Test
    void aLiveChangeIsKeptTogetherWithAnEditThatWaits() throws IOException {
        vms.expect(editTo(FIRST.replace(">3<", ">4<")), 0);
        vms.hosts.guests.put(
                "kvm2:db",
                FIRST.replace(
                        "</devices>",
                        "<disk><source file='/srv/vms/other'/><target dev='vdb'/></disk></devices>"));
        vms.expect("edit db --from-guest", 0, "now has the disk vdb (/srv/vms/other)");
        String kept = vms.hosts.files.getOrDefault("kvm1:" + DB, "");
        assertTrue(kept.contains("vdb") && kept.contains("<vcpu>4<"), kept);
    }

    @Test
    void aVmWithAnOutdatedDiskStartsOnlyWhenItsDefinitionIsCorrected() throws IOException {
        vms.configure(it ->
                it.replace(
                        "<nvpair id=\"db-live\"",
                        "<nvpair id='o' name='systole-outdated-disks' value='vda /srv/vms/db /srv/vms/other'/><nvpair id=\"db-live\""));
        vms.expectRefusal("restart db --yes", 12, "A start of db would lose data", "--from-guest");
        vms.expect("stop db --yes --force", 0);
        vms.expect("start db", 12);
        vms.expect(
                "why db",
                0,
                "names /srv/vms/db for the disk vda",
                "its latest data is in /srv/vms/other");
        vms.expect("edit db --sync", 0, "db is still not started");
        vms.expect(editTo(SECOND), 0);
        vms.expect("start db", 0, "db runs on");
    }

    @Test
    void anEarlierConfigurationBringsNoEarlierVersionBack() throws IOException {
        vms.expect("edit --sync", 0);
        Element earlier = vms.cluster.document();
        vms.expect(editTo(SECOND), 0);
        assertEquals(
                vms.notes(),
                DefinitionNotes.of(
                        EarlierConfiguration.restored(vms.cluster.document(), earlier), "db"));
    }
}
