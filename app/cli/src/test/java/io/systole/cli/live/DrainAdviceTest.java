package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Who follows what `drain` and `undrain` say does no harm.
class DrainAdviceTest extends TextbookCommands {
    @Test
    void twoOfThreeHostsThatAreDrainedTogetherAreNotToldToShutDown() {
        expect("drain kvm2 kvm3 --plan", 11, "kvm3 must stay on for the quorum.");
        expect(
                "drain kvm2 kvm3 --yes",
                13,
                "kvm3 is empty, but must stay on for the quorum. Without kvm3 and kvm2 the cluster has 1 vote and needs 2: all VMs would be stopped.");
        assertNotReported("Shut it down");
        cluster.membership().shutDown(KVM2);
        pass(60);
        expect("status", 0, "empty · must stay on for the quorum");
        assertNotReported("may be shut down");
        expect("why kvm3", 0, "must stay on");
        expect("fence test kvm3 --yes", 12, "must stay on");
        assertNothingStopped();
    }

    @Test
    void theHostThatWasToldFirstKeepsItsPermission() {
        expect("drain kvm3", 0, "kvm3 is empty. Shut it down");
        expect("drain kvm2 --yes", 13, "First bring kvm3 back into service.");
        expect("drain kvm3", 0, "kvm3 is empty. Shut it down");
        expect("undrain kvm3", 0);
        expect("drain kvm2", 0, "kvm2 is empty. Shut it down");
    }

    @Test
    void theAdviceFollowsWhatTheClusterDoesWithoutQuorum() {
        change(document -> CibValues.withOption(document, "no-quorum-policy", "freeze"));
        expect("drain kvm2 kvm3 --yes", 13, "no VM would be recovered any more");
        change(document -> CibValues.withOption(document, "no-quorum-policy", "ignore"));
        expect("drain kvm2 kvm3", 0, "kvm3 is empty. Shut it down");
    }

    @Test
    void aMaintenanceRunDoesNotBeginIfTheQuorumNeedsItsHost() {
        expect("drain kvm3", 0);
        expect(
                "maintenance run kvm1 --work true",
                12,
                "kvm1 must stay on for the quorum",
                "Nothing has been changed.");
        assertEquals(Map.of(), MaintenanceRun.of(cluster.document()));
    }

    @Test
    void aMaintenanceRunWithholdsTheWorkIfAnotherHostHasGoneMeanwhile() {
        expect("maintenance run kvm1 --no-wait", 0);
        cluster.membership().breakDown(KVM3);
        pass(120);
        expect("maintenance resume --work false", 13, "kvm1 is empty, but must stay on");
        assertEquals(
                MaintenanceRun.State.DRAINING, MaintenanceRun.of(cluster.document()).get(KVM1));
    }

    @Test
    void aPlanNamesThePinThatItOverridesAndAsks() {
        expect("pin web kvm1 --reason dongle", 0);
        expect(
                "drain kvm1",
                11,
                "web is pinned to kvm1 (dongle), but will leave it.",
                "To override the pin of web, add --yes.");
        expect("maintenance run kvm1 --work true", 11, "web is pinned to kvm1");
        assertFalse(Drain.isOn(cluster.document(), KVM1));
        expect("drain kvm1 --yes", 0);
        expect("status", 0, "web is pinned to kvm1, but is on kvm");
    }

    @Test
    void aHopelessDrainChangesNothing() {
        expect("drain kvm1 kvm3", 13);
        Element before = cluster.document();
        expect("drain kvm2 --yes", 12, "kvm2 can NOT be emptied", "Nothing has been changed.");
        pass(60);
        assertTrue(CibValues.hasSameConfiguration(before, cluster.document()));
        assertEquals(Optional.of(KVM2), host("vip"));
    }

    @Test
    void whatTheClusterMayNotTouchMakesADrainHopeless() {
        expect("maintenance on db", 0);
        expect("drain kvm2 --yes", 12, "Nothing has been changed.");
        expect("drain kvm2 --yes --partly", 12, "kvm2 can NOT be emptied");
        assertNotEquals(Optional.of(KVM2), host("vip"));
    }

    @Test
    void undrainBringsBackWhatCanComeLiveAndSaysWhatItLeft() {
        expect("drain kvm2 --yes", 0);
        NodeName refuge = host("vip").orElseThrow();
        expect("undrain kvm2", 0, "front is left on " + refuge, "systole relocate front kvm2");
        assertEquals(
                List.of(Optional.of(KVM2), Optional.of(refuge)), List.of(host("db"), host("vip")));
        expect("relocate front kvm2 --yes", 0);
        assertEquals(Optional.of(KVM2), host("vip"));
    }

    @Test
    void undrainNamesWhatCanComeBackOnlyWhenACloneHasSetItsAttribute() {
        expect("drain kvm3", 0);
        var rule =
                Element.of("rule", "id", "unconnected", "score", "-INFINITY")
                        .adding(
                                Element.of(
                                        "expression",
                                        "id",
                                        "no-ping",
                                        "attribute",
                                        "pingd",
                                        "operation",
                                        "not_defined"))
                        .adding(
                                Element.of(
                                        "expression",
                                        "id",
                                        "on-kvm3",
                                        "attribute",
                                        "#uname",
                                        "operation",
                                        "eq",
                                        "value",
                                        "kvm3"));

        var location = Element.of("rsc_location", "id", "connected", "rsc", "mail").adding(rule);
        change(document ->
                document.changingChild(
                        "configuration",
                        it -> it.changingChild("constraints", all -> all.adding(location))));

        expect("undrain kvm3 --plan", 10, "mail comes back live if kvm3 can take it");
    }

    @Test
    void aMaintenanceRunInterruptsNothingOnlyToBringItBack() {
        expect("maintenance run kvm2 --yes --work true", 0);
        assertEquals(1, cluster.running().counters("vip", cluster.now()).stops());
    }
}
