package io.systole.cli.vm;

import static io.systole.cli.vm.VmCluster.DB;
import static io.systole.cli.vm.VmCluster.HOSTS;
import static io.systole.cli.vm.VmCluster.KILLED;
import static io.systole.cli.vm.VmCluster.xml;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.storage.StorageUse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EditTest {
    private static final String LARGER = xml("db", "/srv/vms/db").replace(">2<", ">4<");
    private static final String CHANGED = "The definition of db has changed since the start";

    private final VmCluster vms = new VmCluster();

    @TempDir Path directory;

    private String editTo(String text) throws IOException {
        return "edit db --file " + Files.writeString(directory.resolve("db.xml"), text);
    }

    private static void assertEverywhere(VmCluster vms, String text) {
        for (String host : HOSTS) assertEquals(text, vms.hosts.files.get(host + ":" + DB), host);
    }

    @Test
    void statusShowsAnEditAcrossMigrationsUntilTheRestart() throws IOException {
        vms.expect(editTo(LARGER), 0, "0 outages", "db still runs with the former definition");
        assertEverywhere(vms, LARGER);
        vms.expect("migrate db kvm3", 0);
        vms.expect("status", 0, CHANGED);
        assertEquals(0, vms.stops("db"));
        vms.expect("restart db --yes", 0);
        vms.expect("migrate db kvm1", 0);
        vms.expect("migrate db kvm3", 0);
        vms.expect("status", 0);
        assertFalse(vms.output.contains("definition"), vms.output);
    }

    @Test
    void killedAtAnyStepARepetitionCompletesIt() throws IOException {
        int step = 0;
        for (boolean wasKilled = true; wasKilled; step++) {
            var fresh = new VmCluster();
            wasKilled = fresh.typeAndKill(editTo(LARGER), step) == KILLED;
            fresh.expect(editTo(LARGER), 0);
            assertEverywhere(fresh, LARGER);
            fresh.expect("status", 0, CHANGED);
        }
        assertEquals(
                7,
                step,
                "the CIB, three files, the version, libvirt's definition, and a run to the end");
    }

    @Test
    void aSyncAfterAnInterruptedEditSpreadsTheNewCopy() throws IOException {
        vms.typeAndKill(editTo(LARGER), 2);
        vms.expect("edit --sync", 0);
        assertEverywhere(vms, LARGER);
    }

    @Test
    void theEditorGetsTheCopyOfTheHostOfTheVm() {
        vms.hosts.files.put("kvm1:" + DB, xml("db", "/outdated"));
        vms.editor = "sed -i 's/>2</>4</'";
        vms.expect("edit db", 0);
        assertEverywhere(vms, LARGER);
    }

    @Test
    void aRefusedEditIsKeptInAFile() throws IOException {
        vms.editor = "sed -i 's/<.vcpu>//'";
        vms.expectRefusal("edit db", 78, "is not closed", "Your version is in");
        Path kept = Path.of(vms.output.replaceFirst("(?s).*--file ", ""));
        assertTrue(Files.readString(kept).contains("<vcpu>3\n"));
        Files.delete(kept);
    }

    @Test
    void anEditMayNotHideTheGuestFromItsAgentOrTieItToAHost() throws IOException {
        vms.expectRefusal(editTo(xml("db2", "/srv/vms/db")), 78, "must keep its name, 'db'");
        vms.expectRefusal(editTo(LARGER.replace("4711", "4712")), 78, "must stay 4711");
        vms.expectRefusal(editTo(LARGER.replace("\n", "")), 78, "<name> on a line of its own");
        vms.hosts.files.put("kvm2:/var/db", "");
        vms.expectRefusal(editTo(xml("db", "/var/db")), 12, "is local to kvm2");
        vms.expectRefusal(editTo(LARGER) + " --plan", 10);
        vms.hosts.unreachable.add("kvm1");
        vms.expectRefusal(editTo(LARGER), 69, "kvm1 can't be reached");
    }

    @Test
    void aHostThatWasOffIsNamedAndGetsItsCopyBySync() throws IOException {
        var kvm3 = new NodeName("kvm3");
        vms.cluster.membership().shutDown(kvm3);
        vms.pass();
        vms.hosts.unreachable.add("kvm3");
        vms.expect(editTo(LARGER), 0, "no copy for kvm3");
        vms.hosts.unreachable.clear();
        vms.expectRefusal("edit --sync --plan", 10, DB + " is written on kvm3, from kvm2");
        vms.expect("edit --sync", 0);
        assertEverywhere(vms, LARGER);
        vms.expectRefusal("edit db --sync --plan", 0);
    }

    @Test
    void theUtilizationFollowsUnlessTheAgentMaintainsIt() throws IOException {
        vms.configure(it ->
                it.replaceFirst(
                        "<operations>",
                        "<utilization id='u'><nvpair id='m' name='memory' value='1'/><nvpair id='h' name='hv_memory' value='1'/></utilization>$0"));
        vms.expect(editTo(LARGER), 0);
        assertTrue(vms.configuration().contains("\"memory\" value=\"4096\""), vms.configuration());
        assertTrue(vms.configuration().contains("\"hv_memory\" value=\"1\""));
    }

    @Test
    void aStoppedVmNoLongerNeedsTheStorageThatAnEditTakesAway() throws IOException {
        vms.expect("stop app", 0);
        vms.cluster.change(
                vms.cluster.document(),
                ResourceSettings.with(
                        vms.cluster.document(), "app", StorageUse.NOTE, "store-clone"));
        Path file = directory.resolve("app.xml");
        String larger = xml("app", "/srv/vms/app").replace(">2<", ">4<");
        vms.expect("edit app --file " + Files.writeString(file, larger), 0);
        assertTrue(vms.configuration().contains(StorageUse.NOTE));
        vms.expect(
                "edit app --file "
                        + Files.writeString(file, larger.replaceFirst("<disk.*</disk>", "")),
                0);
        assertFalse(vms.configuration().contains(StorageUse.NOTE), vms.configuration());
    }
}
