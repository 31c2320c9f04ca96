package io.systole.cli.vm;

import static io.systole.cli.vm.VmCluster.KILLED;
import static io.systole.cli.vm.VmCluster.KVM2;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.status.ForeignGuest;
import io.systole.model.Policy;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RemoveTest {
    private static final String FENCING = "<nvpair id=\"fencing\"";

    private static void assertGone(VmCluster vms, int stops) {
        vms.pass();
        assertEquals(stops, vms.stops("db"));
        assertEquals(0, vms.stops("app"));
        assertFalse(
                vms.configuration().matches("(?s).*(\"db\"|orphan|systole-removing).*"),
                vms.configuration());
    }

    @Test
    void killedAtAnyStepNothingElseStopsAndARepetitionCompletesIt() {
        for (Policy policy : Policy.values())
            for (String line : List.of("remove db", "remove db --stop")) {
                int step = 0;
                for (boolean wasKilled = true; wasKilled; step++) {
                    var vms = new VmCluster(policy, it -> it);
                    wasKilled = vms.typeAndKill(line, step) == KILLED;
                    vms.pass();
                    if (wasKilled) vms.expect(line, 0, "db is no longer in the cluster");
                    assertGone(vms, line.endsWith("--stop") ? 1 : 0);
                }
                assertTrue(step > 3, line);
            }
    }

    @Test
    void statusShowsAnInterruptedRemoval() {
        var vms = new VmCluster();
        vms.typeAndKill("remove db", 1);
        vms.expect("status", 0, "The removal of db is not complete");
    }

    @ParameterizedTest
    @ValueSource(strings = {"continuity", "pacemaker"})
    void theStorageOfARemovedGuestOutlastsAStandbyAndIsNotStopped(String policy) {
        var vms = new VmCluster(Policy.named(policy).orElseThrow(), it -> it);
        vms.expect("remove db", 0);
        vms.cluster.report(KVM2, ForeignGuest.ATTRIBUTE, "store-clone db");
        vms.pass();
        vms.expectRefusal(
                "stop store-clone --yes",
                12,
                "db runs on kvm2 outside the cluster, and would lose store");
        vms.expectRefusal("shutdown --plan", 11, "Warning: db runs on kvm2 outside the cluster");
        vms.configure(it ->
                it.replace(
                        "uname=\"kvm2\"/>",
                        "uname='kvm2'><instance_attributes id='a'><nvpair id='s' name='standby' value='on'/></instance_attributes></node>"));
        vms.pass();
        assertTrue(vms.cluster.running().runs("store", KVM2));
        vms.cluster.report(KVM2, ForeignGuest.ATTRIBUTE, "");
        vms.pass();
        assertFalse(vms.cluster.running().runs("store", KVM2));
    }

    @Test
    void aGuestIsNotLeftBehindOnADrainedHost() {
        var vms =
                new VmCluster(
                        Policy.CONTINUITY,
                        it ->
                                it.replace(
                                        "<nvpair id=\"db-live\"",
                                        "<nvpair id='s' name='on-drain' value='stay'/><nvpair id=\"db-live\""));
        vms.expect("drain kvm2 --partly", 12);
        vms.expectRefusal("remove db", 12, "kvm2, which is being drained");
    }

    @Test
    void thePlanNamesWhatGoesWithIt() {
        new VmCluster()
                .expectRefusal(
                        "remove db --plan",
                        10,
                        "0 outages",
                        "keeps running on kvm2",
                        "db-home, store-db, db-store and db-app",
                        "kvm2 can't be emptied while db runs there, and keeps store-clone for it");
        new VmCluster().expectRefusal("remove store", 66, "There is no VM 'store'");
    }

    @Test
    void theAdministratorsOwnOptionIsRestored() {
        String own = "<nvpair id=\"own\" name=\"stop-orphan-resources\" value=\"yes\"/>";
        var vms = new VmCluster(Policy.CONTINUITY, it -> it.replace(FENCING, own + FENCING));
        vms.expect("remove db", 0);
        assertTrue(vms.configuration().contains(own), vms.configuration());
        assertEquals(0, vms.stops("db"));
    }

    @Test
    void laterMembersOfItsGroupAndSetsKeepRunning() {
        for (String line : List.of("remove db", "remove db --stop")) {
            var vms =
                    new VmCluster(
                            Policy.PACEMAKER,
                            it ->
                                    it.replace("</clone>", "</clone><group id='both'>")
                                            .replace("</resources>", "</group></resources>")
                                            .replace(
                                                    "first=\"db\" then=\"app\"/>",
                                                    "><resource_set id='s'><resource_ref id='db'/><resource_ref id='app'/></resource_set></rsc_order>"));
            vms.expect(line, 0);
            assertGone(vms, line.endsWith("--stop") ? 1 : 0);
            assertTrue(vms.configuration().contains("<resource_ref id=\"app\"/>"));
        }
    }

    @Test
    void noReferenceToItRemainsAndSharedBlocksSurvive() {
        var vms =
                new VmCluster(
                        Policy.CONTINUITY,
                        it ->
                                it.replace(
                                                "<meta_attributes id=\"app-meta\">",
                                                "<meta_attributes id-ref='db-meta'/><meta_attributes id=\"app-meta\">")
                                        .replace(
                                                "</constraints>",
                                                """
                                                <rsc_order id='by-tag' first='only' then='app'/></constraints>
                                                <tags><tag id='only'><obj_ref id='db'/></tag><tag id='all'><obj_ref id='db'/><obj_ref id='app'/></tag></tags>
                                                <acls><acl_role id='role'>
                                                  <acl_permission id='p1' kind='write' reference='db'/>
                                                  <acl_permission id='p2' kind='write' reference='db-home'/>
                                                  <acl_permission id='p3' kind='write' reference='app'/>
                                                </acl_role></acls>
                                                """));
        vms.expect("remove db", 0);
        assertGone(vms, 0);
        String left = vms.configuration();
        assertFalse(left.matches("(?s).*(only|by-tag|p1|p2|id-ref).*"), left);
        for (String kept : List.of("\"all\"", "\"p3\"", "<meta_attributes id=\"db-meta\">"))
            assertTrue(left.contains(kept), left);
    }

    @Test
    void aDrainedHostDoesNotAskForARemovedVm() {
        var vms = new VmCluster();
        vms.expect("drain kvm2", 0);
        vms.expect("remove db", 0);
        vms.expect("undrain kvm2 --no-wait", 0);
        assertFalse(vms.configuration().contains("rsc=\"db\""), vms.configuration());
    }
}
