package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.TargetRole;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.control.request.change.DrainHosts;
import io.systole.control.request.change.Progress;
import io.systole.control.request.change.RestartResource;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.simulated.Fault;
import io.systole.simulated.Faults;
import io.systole.simulated.SimulatedCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What `status`, `doctor` and their like say of a cluster in trouble is so.
@Tag("ci")
class TrueStatusTest extends TextbookCommands {
    private void fail(String resource, Task task) {
        faults =
                (call, _) ->
                        call.resource().equals(resource) && call.is(task)
                                ? Optional.of(new Fault.Fails(Fault.Done.NOTHING))
                                : Optional.empty();
    }

    private void configure(String section, Element part) {
        change(document ->
                document.changingChild(
                        "configuration",
                        it -> it.changingChild(section, list -> list.adding(part))));
    }

    @Test
    void aHostThatHasNotJoinedYetSaysThatItKnowsNothingAndChangesNothing() {
        cluster = new SimulatedCluster(cluster.document(), SimulatedCluster.Setup.usual(1));

        expect("status", 0, "At risk: this host has not joined the cluster yet");
        assertNotReported("not running");
        expect("why db", 0, "has not joined the cluster yet");
        expect("drain kvm1 --no-wait", 12, "has not joined the cluster yet");
        expect("stop db --timeout 5s", 75, "Nothing has been changed.");
    }

    @Test
    void aHostThatHasNotJoinedYetDoesNotTakeARestartForDone() {
        Element restarting = new RestartResource("mail").in(cluster.document(), cluster.now());
        Element withoutStatus = CibValues.withStatus(restarting, Element.of("status"));

        var view = ClusterView.of(withoutStatus, cluster.now(), Policy.CONTINUITY);

        assertEquals(Optional.empty(), PendingChanges.due(view));
    }

    @Test
    void aDeviceThatIsBannedFromItsOwnHostIsNoDanger() {
        expect("doctor", 0, "Protected: all VMs run, and the cluster can lose any one host.\n");
        for (String host : List.of("kvm2", "kvm3"))
            configure(
                    "constraints",
                    Element.of(
                            "rsc_location",
                            "id",
                            "not-" + host,
                            "rsc",
                            "fence-kvm1",
                            "node",
                            host,
                            "score",
                            "-INFINITY"));
        expect(
                "status",
                0,
                "At risk: kvm1 can't be fenced: fence-kvm1 is banned from all other hosts");
    }

    @Test
    void aServiceThatPrefersAnotherHostStaysUntilTheSuggestedCommandIsGiven() {
        configure(
                "constraints",
                Element.of(
                        "rsc_location",
                        "id",
                        "home",
                        "rsc",
                        "front",
                        "node",
                        "kvm1",
                        "score",
                        "INFINITY"));
        expect(
                "status",
                0,
                "Protected: ",
                "kvm2",
                "prefers kvm1, but the move would restart it. To accept that: systole relocate front kvm1");
        expect("drain kvm3 --plan", 10);
        expect("relocate front kvm1 --yes", 0, "front runs on kvm1");
        expect("status", 0);
        assertNotReported("prefers");
    }

    @Test
    void aVmThatWouldTakeAServiceAlongStaysUntilTheSuggestedCommandIsGiven() {
        configure(
                "constraints",
                Element.of(
                        "rsc_colocation",
                        "id",
                        "with",
                        "rsc",
                        "front",
                        "with-rsc",
                        "db",
                        "score",
                        "INFINITY"));
        configure(
                "constraints",
                Element.of(
                        "rsc_location",
                        "id",
                        "home",
                        "rsc",
                        "db",
                        "node",
                        "kvm1",
                        "score",
                        "INFINITY"));
        expect("status", 0, "db    kvm2  running, prefers kvm1", "systole migrate db kvm1");
        expect("migrate db kvm1 --yes", 0);
        expect("status", 0, "db    kvm1  running\n");
    }

    @Test
    void aDeviceIsAlsoBannedByARuleOrAPattern() {
        var test =
                Element.of("expression", "id", "e", "attribute", "#uname")
                        .with("operation", "ne")
                        .with("value", "kvm1");
        configure(
                "constraints",
                Element.of("rsc_location", "id", "wrong-way-round", "rsc-pattern", "^fence-.*1")
                        .adding(Element.of("rule", "id", "r", "score", "-INFINITY").adding(test)));
        expect("status", 0, "At risk: kvm1 can't be fenced: fence-kvm1 is banned from all other");
    }

    @Test
    void aDrainThatIsStuckIsReportedInTheFirstLine() {
        expect("maintenance on web", 0);
        change(document -> Drain.begin(document, KVM1, cluster.now()));
        expect("status", 0, "kvm1 is being drained; ", "web can't leave kvm1");
    }

    @Test
    void aLostHostThatNoDeviceReachesIsReportedBeforeAnyAttempt() {
        Snapshot whole =
                new Snapshot(
                        TargetRole.stopped(cluster.document(), "fence-kvm1"),
                        cluster.now(),
                        _ -> Policy.CONTINUITY);
        Snapshot lost = whole.at(whole.forecast().withLost(List.of(KVM1)).first());
        assertEquals(
                "kvm1 is lost, and no fence device can reach it; web waits for it",
                ClusterStatus.of(lost, ClusterView.of(lost), Map.of()).protection().reason());
    }

    @Test
    void aFencingLevelNeedsAllItsDevices() {
        configure(
                "fencing-topology",
                Element.of(
                        "fencing-level",
                        "id",
                        "level",
                        "index",
                        "1",
                        "target",
                        "kvm1",
                        "devices",
                        "fence-kvm1,pdu"));
        expect("status", 0, "At risk: kvm1 can't be fenced: pdu of its fencing level");
    }

    @Test
    void withOneOfThreeHostsDeadTheNextLossCostsTheQuorum() {
        cluster.membership().breakDown(KVM3);
        pass(180);
        expect(
                "status",
                0,
                "At risk: kvm3 is down. If kvm1 were lost too, the quorum would be gone, and all VMs would be stopped.",
                "down · was fenced");
        assertNotReported("safe to power off");
        expect("doctor", 11, "kvm3 is down");
    }

    @Test
    void aFencedHostIsToldFromOneThatHasLeft() {
        expect("drain kvm3 --no-wait", 0);
        cluster.membership().breakDown(KVM3);
        pass(600);
        expect("why kvm3", 0, "kvm3 was fenced by kvm1 at 2026-");
        expect("status", 0, "At risk: kvm3 is down.");
        cluster.membership().repair(KVM3);
        pass(120);
        cluster.membership().shutDown(KVM3);
        pass(60);
        expect("why kvm3", 0, "kvm3 has left the cluster");
        expect(
                "status",
                0,
                "In maintenance: kvm3 is drained; until it is back, the cluster can lose no other host.");
    }

    @Test
    void aFenceDeviceThatFailsIsNamedUntilTheAdviceIsFollowed() {
        change(document -> TargetRole.stopped(document, "fence-kvm3"));
        expect(
                "status",
                0,
                "At risk: kvm3 can't be fenced: the fence device fence-kvm3 is disabled.");
        fail("fence-kvm3", Task.START);
        change(document -> TargetRole.started(document, "fence-kvm3"));
        String trouble = "kvm3 can't be fenced: the start of fence-kvm3 has failed on kvm";
        expect("status", 0, "At risk: " + trouble, "systole cleanup fence-kvm3");
        expect("fence status", 0, trouble);
        expect("doctor", 11, "Danger: " + trouble);
        faults = Faults.NONE;
        expect("cleanup fence-kvm3", 0);
        pass(60);
        expect("status", 0, "Protected: ");
    }

    @Test
    void whatTheClusterWouldNotRecoverIsNotProtected() {
        expect("maintenance on web", 0);
        expect("status", 0, "At risk: if kvm1 were lost, web would stay down.");
        change(document -> CibValues.withOption(document, "maintenance-mode", "true"));
        expect("status", 0, "Unprotected: the cluster is in maintenance mode");
    }

    @Test
    void withoutCorosyncsFiguresTheQuorumIsCalledUnknown() {
        var snapshot = new Snapshot(cluster.document(), cluster.now(), _ -> Policy.CONTINUITY);
        assertEquals(
                List.of(
                        "whether the quorum would hold, because Corosync has not reported its votes"),
                ClusterStatus.of(snapshot, ClusterView.of(snapshot), Map.of())
                        .protection()
                        .unknown());
        expect("drain kvm3", 0);
        assertInstanceOf(
                Progress.MustStayOn.class,
                new DrainHosts(List.of(KVM3), Optional.empty())
                        .progress(
                                ClusterView.of(
                                        cluster.document(), cluster.now(), Policy.CONTINUITY)));
    }

    @Test
    void aVmWhoseMigrationsFailRunsAndItsAttemptsAreReported() {
        fail("web", Task.MIGRATE_TO);
        expect(
                "drain kvm1 --timeout 4m",
                12,
                "kvm1 can NOT be emptied: web stays: its migration has failed ",
                "The cluster tries again at 2026-");
        while (!cluster.isIdle()) cluster.step();
        expect(
                "status",
                0,
                "In maintenance: kvm1 is being drained",
                "web   kvm1  running, its migration has failed ",
                "; next attempt at 2026-");
        expect(
                "why kvm1",
                0,
                " times to kvm",
                " to kvm2 and ",
                " to kvm3. The cluster tries again at");
        type("doctor");
        assertNotReported("does not run");
        expect("undrain kvm1 --no-wait", 0);
        expect("status", 0, "web   kvm1  running");
        assertNotReported("does not run");
    }

    @Test
    void aVmIsNotCalledDownWhileTheHostsAreAskedAgain() {
        cluster.cleanUp("web");
        expect("status", 0, "unknown, the hosts are being probed", "Not known: whether web runs.");
    }

    @Test
    void aStopAfterACleanUpWaitsUntilTheVmIsOff() {
        cluster.cleanUp("mail");
        expect("stop mail --yes", 0, "mail is stopped.");
        assertEquals(Optional.empty(), cluster.running().host("mail"));
    }

    @Test
    void aCleanUpDoesNotEndARestartBeforeItsStop() {
        cluster.cleanUp("mail");
        Element restarting = new RestartResource("mail").in(cluster.document(), cluster.now());

        var view = ClusterView.of(restarting, cluster.now(), Policy.CONTINUITY);

        assertEquals(Optional.empty(), PendingChanges.due(view).map(_ -> "the restart ends"));
    }

    @Test
    void aShutdownAfterACleanUpWaitsUntilTheVmIsOff() {
        cluster.resources().vms().forEach(cluster::cleanUp);
        expect("shutdown --yes", 0, "Everything is stopped");
        assertEquals(Optional.empty(), cluster.running().host("mail"));
    }

    @Test
    void fencingThatFailsIsReportedFirstAndCommandsSayThatTheyWaitForIt() {

        cluster.membership().breakFencing();
        cluster.membership().breakDown(KVM3);
        pass(30);
        expect(
                "status",
                0,
                "At risk: kvm3 is lost, and its fencing has failed; mail",
                "Make sure that kvm3 is off, then: systole fence confirm kvm3\n");
        expect("pin web kvm1 --until 1h --timeout 5s", 0, "and runs there");
        expect("unpin web --timeout 1m", 75, "Waiting for the fencing of kvm3, which has failed.");
        expect("fence confirm kvm3 --yes", 0);
        pass(180);
        expect("status", 0, "At risk: kvm3 is down.", "down · confirmed off");
        assertTrue(host("mail").isPresent());
    }

    @Test
    void aFenceTestThatFailsNamesTheDevice() {
        expect("drain kvm3", 0);
        cluster.membership().breakFencing();
        expect("fence test kvm3 --timeout 2s", 75, "uses fence-kvm3");
        pass(30);
        expect("fence test kvm3", 1, "uses fence-kvm3");
        expect(
                "status",
                0,
                "At risk: kvm3 can't be fenced: the last attempt with fence-kvm3 has failed.");
    }

    @Test
    void whatIsDownIsInThePlanAndStartsBeforeAnythingMigrates() {
        expect("drain kvm1 kvm3", 13);
        expect("drain kvm2 --partly --yes", 12);
        change(document -> CibValues.withOption(document, "batch-limit", "1"));
        expect(
                "undrain kvm1 kvm3 --yes",
                0,
                "vip starts on kvm",
                "proxy starts on kvm",
                "proxy is started");
        assertTrue(out.indexOf("proxy is started") < out.indexOf(" has arrived"), out);
    }

    @Test
    void aRunReportsHowItsWorkEndedAndTheWholeCommandThatContinuesIt() {
        expect(
                "maintenance run kvm3 kvm1 --work false",
                1,
                "To repeat it: systole maintenance resume --work 'false'\n");
        expect("maintenance status", 0, "kvm3: failed\nkvm1: waiting\n");
        expect("status", 0, "A maintenance run is open (kvm3: failed; kvm1: waiting).");
        expect("maintenance resume --work exit\t130", 1);
        expect("maintenance pause", 0, "kvm3: interrupted\nkvm1: paused\n");
        expect(
                "maintenance abort",
                0,
                "kvm3: interrupted, the run was aborted\nkvm1: skipped, the run was aborted\n");
        expect("maintenance skip", 0);
        pass(300);
        assertEquals(Optional.of(KVM3), host("mail"));
        expect("status", 0);
        assertNotReported("maintenance run");
    }

    @Test
    void aDrainIsNotCalledOverBeforeItIsAndALostHostComesFirst() {
        expect("drain kvm1 --no-wait", 0);
        expect(
                "status",
                0,
                "In maintenance: kvm1 is being drained",
                "front (vip, proxy)",
                "storage-clone (storage)  kvm1 kvm2 kvm3  running");
        assertNotReported("After the work");
        cluster.membership().breakDown(KVM1);
        pass(3);
        expect("status", 0, "At risk: kvm1 is lost.");
    }

    @Test
    void aHealthyMigrationIsNoRiskAtAnyMoment() {
        expect("migrate db kvm1 --no-wait", 0);
        do {
            cluster.step();
            expect("status", 0, "Protected: ");
        } while (!cluster.isIdle());
        assertEquals(Optional.of(KVM1), host("db"));
    }
}
