package io.systole.cli.vm;

import static io.systole.cli.vm.VmCluster.DB;
import static io.systole.cli.vm.VmCluster.HOSTS;
import static io.systole.cli.vm.VmCluster.KILLED;
import static io.systole.cli.vm.VmCluster.KVM2;
import static io.systole.cli.vm.VmCluster.xml;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddTest {
    private final VmCluster vms = new VmCluster().withLooseDb();

    private static void assertAdopted(VmCluster vms) {
        vms.pass();
        assertEquals(List.of(KVM2), vms.cluster.running().hosts("db"));
        assertEquals(0, vms.stops("db"));
        assertEquals(Set.of(), vms.hosts.facts);
        for (String host : HOSTS)
            assertEquals(xml("db", "/srv/vms/db"), vms.hosts.files.get(host + ":" + DB));
    }

    private void assertConfigured(String... parts) {
        for (String part : parts)
            assertTrue(
                    vms.configuration().contains(part), () -> part + " in " + vms.configuration());
    }

    @Test
    void aRunningGuestIsAdoptedWhereItRunsLikeTheOtherVms() {
        vms.expect("add db", 0, "0 outages", "db is adopted on kvm2", "db runs on kvm2.");
        assertAdopted(vms);
        assertConfigured(
                "db-instance_attributes-migration_transport\" name=\"migration_transport\" value=\"tls\"",
                "name=\"hv_memory\" value=\"2048\"",
                "name=\"cpu\" value=\"3\"",
                "first=\"store-clone\" then=\"db\"",
                "rsc=\"db\" with-rsc=\"store-clone\"");
    }

    @ParameterizedTest
    @CsvSource({
        "/srv/vms/db, /srv//vms/app, the writable disk /srv/vms/app of app",
        "4711, 17A21, the UUID 17a21 of app",
        "00:00:01, 00:00:0A, the MAC address 52:54:00:00:00:0a of app"
    })
    void whatOnlyOneGuestMayHaveIsRefused(String own, String taken, String expected) {
        String adapter =
                "<interface type='user'><mac address='52:54:00:00:00:%s'/></interface></devices>";
        for (String host : HOSTS)
            vms.hosts.files.put(
                    host + ":/etc/vms/app.xml",
                    xml("app", "/srv/vms/app").replace("</devices>", adapter.formatted("0a")));
        vms.hosts.domains.put(
                "kvm2:db",
                xml("db", "/srv/vms/db")
                        .replace("</devices>", adapter.formatted("01"))
                        .replace(own, taken));
        vms.expectRefusal("add db", 12, "db has " + expected);
    }

    @Test
    void aShareableDiskMayBelongToTwoGuests() {
        vms.hosts.domains.put(
                "kvm2:db", xml("db", "/srv/vms/app").replace("<target", "<shareable/><target"));
        vms.expect("add db", 0);
    }

    @Test
    void doctorFindsTwoResourcesWithOneDefinition() {
        var twins = new VmCluster(Policy.CONTINUITY, it -> it.replace("/etc/vms/app.xml", DB));
        twins.expect("doctor", 11, "db and app have the same definition");
    }

    @Test
    void doctorHasNoFindingForAnAddedVm() {
        vms.expect("add db", 0);
        vms.typeAndKill("doctor", 0);
        assertTrue(vms.output.contains("reboots app "), vms.output);
        assertFalse(vms.output.matches("(?s).*\\bdb\\b.*"), vms.output);
    }

    @Test
    void killedAtAnyStepARepetitionCompletesIt() {
        for (Policy policy : Policy.values()) {
            int step = 0;
            for (boolean wasKilled = true; wasKilled; step++) {
                var fresh = new VmCluster(policy, it -> it).withLooseDb();
                wasKilled = fresh.typeAndKill("add db", step) == KILLED;
                fresh.pass();
                fresh.expect("add db", 0, "db runs on kvm2.");
                assertAdopted(fresh);
            }
            assertEquals(
                    7,
                    step,
                    "three files, the autostart, the CIB, libvirt's definition, and a run to the end");
        }
    }

    @Test
    void aPlanSaysWhenLibvirtKeepsItsOwnDefinition() {
        vms.hosts.facts.add("kvm2:SNAPSHOTS:db");
        vms.expectRefusal("add db --plan", 10, "libvirt on kvm2 keeps its own definition of db");
    }

    @Test
    void aPlanChangesNothing() {
        vms.expectRefusal(
                "add db --plan",
                10,
                "is written on kvm2, kvm1 and kvm3",
                "autostart of db on kvm2");
        vms.expectRefusal("add db --plan -o json", 10, "\"verdict\": \"live\"");
    }

    @Test
    void aGuestThatTheClusterWouldStopIsRefusedEvenWithYes() {
        var stock = new VmCluster(Policy.PACEMAKER, it -> it).withLooseDb();
        stock.configure(it ->
                it.replace(
                        "<constraints/>",
                        "<constraints><rsc_location id='no' rsc-pattern='db'><rule id='r' score='-INFINITY'><expression id='e' attribute='#uname' operation='defined'/></rule></rsc_location></constraints>"));
        stock.expectRefusal("add db --yes", 12, "db can't be adopted");
    }

    @Test
    void withoutProbesNothingIsAdopted() {
        vms.configure(it ->
                it.replace(
                        "<nvpair id=\"fencing\"",
                        "<nvpair id='p' name='enable-startup-probes' value='false'/><nvpair id=\"fencing\""));
        vms.expectRefusal("add db", 12, "second copy");
    }

    @Test
    void theHistoryOfAFormerResourceDoesNotHideTheGuest() {
        var fresh = new VmCluster();
        fresh.typeAndKill("remove db", 1);
        fresh.expect("add db", 0, "db runs on kvm2.");
        assertAdopted(fresh);
        assertFalse(fresh.configuration().contains("stop-orphan"));
    }

    @Test
    void onlyWhatTheHostsDeclareIsUsedAsUtilization() {
        vms.configure(it ->
                it.replaceAll(
                        "<node id=\"(\\d)\" uname=\"(\\w+)\"/>",
                        "<node id='$1' uname='$2'><utilization id='u$1'><nvpair id='m$1' name='memory' value='9999'/></utilization></node>"));
        vms.expect(
                "add db",
                0,
                "autoset_utilization_cpu=false",
                "autoset_utilization_host_memory=false");
        assertConfigured("name=\"memory\" value=\"2048\"");
        assertFalse(vms.configuration().contains("name=\"cpu\""));
    }

    @Test
    void aDiskThatAnotherHostCannotUseIsRefused() {
        for (String host : HOSTS) vms.hosts.files.put(host + ":/var/db.img", "");
        vms.hosts.domains.put("kvm2:db", xml("db", "/var/db.img"));
        vms.expectRefusal("add db", 12, "its disk /var/db.img is local to kvm2 (ext4)");
        vms.hosts.files.put("kvm2:/dev/vg/db", "");
        vms.hosts.domains.put("kvm2:db", xml("db", "/dev/vg/db"));
        vms.expectRefusal("add db", 12, "/dev/vg/db is missing on kvm1 and kvm3");
        vms.hosts.files.put("kvm2:/srv/vms2/db", "");
        vms.hosts.domains.put("kvm2:db", xml("db", "/srv/vms2/db"));
        vms.expectRefusal("add db", 12, "is local");
        vms.expect("add db --force", 0);
    }

    @Test
    void aDefinitionOnSharedStorageIsWrittenOnceAndNeedsThatStorage() {
        vms.hosts.files.put("/nfs/db", "");
        vms.hosts.domains.put("kvm2:db", xml("db", "/nfs/db"));
        vms.expect(
                "add db --directory /srv/vms",
                0,
                "/srv/vms/db.xml is written on kvm2, from",
                "db starts after store-clone");
    }

    @Test
    void aGuestThatMayRunOnASilentHostIsNotStarted() {
        for (String host : HOSTS) vms.hosts.files.put(host + ":/srv/vms/web", "");
        vms.hosts.domains.put("kvm1:web", xml("web", "/srv/vms/web"));
        vms.cluster.membership().shutDown(new NodeName("kvm3"));
        vms.pass();
        vms.hosts.unreachable.add("kvm3");
        vms.expectRefusal("add web", 12, "web may run on kvm3", "--stopped");
        vms.expect("add web --stopped", 0, "web is stopped");
        vms.expect("add db", 0, "db is adopted on kvm2");
    }

    @Test
    void badNamesAndHostsChangeNothing() {
        for (String name : List.of("1st", "a;b", "store"))
            vms.hosts.domains.put("kvm1:" + name, xml(name, "/srv/vms/db"));
        vms.expectRefusal("add dbb", 66, "There is no domain 'dbb'", "Maybe you mean 'db'");
        vms.expectRefusal("add db 1st", 64, "not a valid name for a resource");
        vms.expectRefusal("add a;b --name ab", 64, "can't handle the domain name");
        vms.expectRefusal("add store", 64, "'store' is taken");
        vms.expectRefusal("add app --name other", 64, "has the domain app already");
        vms.expectRefusal("add db --param config=/x", 64, "can't set config");
        vms.expectRefusal("add db --server https://kvm1:7410", 69, "needs a real host");
        vms.hosts.facts.add("kvm2:SAVED:db");
        vms.expectRefusal("add db", 12, "suspended to disk");
        vms.hosts.unreachable.add("kvm3");
        vms.expectRefusal("add db", 69, "kvm3 can't be reached (No route to host)");
        vms.hosts.connectionError = "no answer within 61 s";
        vms.expectRefusal("add db", 69, "kvm3 gives no answer within 61 s. It may be overloaded");
        vms.hosts.isRoot = false;
        vms.expectRefusal("add db", 77, "Only root");
    }

    @Test
    void aFileThatCannotBeWrittenKeepsTheVmOutOfTheCluster() {
        vms.hosts.readOnly.add("kvm3");
        vms.expect("add db", 1, "can't be written on kvm3 (Read-only file system)");
        assertFalse(vms.configuration().contains("\"db\""));
    }

    @Test
    void anInvalidFileIsNamedWithItsLine(@TempDir Path directory) throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("new.xml"),
                        xml("new", "/srv/vms/db").replace("</vcpu>", "</cpu>"));
        vms.expectRefusal("add --file " + file, 78, file + ":5: <vcpu> of line 5 is not closed");
        Files.writeString(file, xml("new", "/srv/vms/db").replace("<vcpu>", "<nonsense/><vcpu>"));
        vms.expectRefusal("add --file " + file, 78, file + ":4: element nonsense");
    }

    @Test
    void aXenGuestKeepsItsFileAndGetsItsNameAsAParameter() {
        String config = "name = \"mail\"\nmemory = 512\ndisk = [ '/srv/vms/db,raw,xvda,w' ]\n";
        vms.hosts.files.put("kvm3:/etc/xen/post.cfg", config);
        vms.expect(
                "add mail --stopped",
                0,
                "ocf:heartbeat:Xen with xmfile=/etc/xen/post.cfg name=mail",
                "mail is stopped");
        assertEquals(config, vms.hosts.files.get("kvm1:/etc/xen/post.cfg"));
    }

    @Test
    void aDiskThatIsADeviceOfOneHostIsRefused() {
        vms.hosts.domains.put(
                "kvm2:db",
                xml("db", "")
                        .replace("type='file'", "type='nvme'")
                        .replace("<source file=''/>", "<source type='pci' namespace='1'/>"));
        vms.expectRefusal("add db", 12, "its disk vda (nvme) is a device of kvm2");
        vms.expect("add db --force", 0);
    }
}
