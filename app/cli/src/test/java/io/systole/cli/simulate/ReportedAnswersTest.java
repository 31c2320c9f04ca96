package io.systole.cli.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cli.Output;
import io.systole.cli.command.CommandLines;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// Situations that people reported, rebuilt with invented names, and what the answer has to explain.
@Tag("ci")
class ReportedAnswersTest {
    private static final Path REPORTS =
            Path.of(System.getProperty("systole.home", "../.."))
                    .resolve("app/cli/src/test/resources/reported");

    private static String answer(String line) {
        String[] words = (line + " --tool pcs").split(" ", -1);
        words[1] = REPORTS.resolve(words[1] + ".xml").toString();
        var out = new StringWriter();
        CommandLines.configure(
                        new CommandLine(
                                words[0].equals("audit")
                                        ? new AuditCommand().command()
                                        : new Simulate().command()))
                .setOut(new PrintWriter(out))
                .execute(Arrays.copyOfRange(words, 1, words.length));
        return out.toString();
    }

    /// @param parts one that begins with `!` must not be in the answer
    private static void assertReported(String line, String... parts) {
        String answer = answer(line);
        for (String part : parts)
            assertEquals(
                    !part.startsWith("!"),
                    Output.shows(answer, part.replaceFirst("^!", "")),
                    () -> part + "\n" + answer);
    }

    @Test
    void replicatedStorageWithOnePrimaryNeedsMoreThanAllowMigrate() {
        assertReported(
                "simulate vm-on-single-primary-not-migratable --standby n1 --policy continuity",
                "on-drain=relocate",
                "only one instance may be promoted (promoted-max=1)",
                "!allow-migrate=true");
        assertReported(
                "simulate vm-on-single-primary --standby n1 --policy continuity --why erp",
                "only one instance may be promoted",
                "set on-drain=relocate on erp; this interrupts erp",
                "!Or:");
    }

    @Test
    void theConstraintOfDrbdsFenceHandlerIsNamedWithItsRisk() {
        assertReported(
                "simulate drbd-fence-constraint --why erp",
                "the data on n2 may be old",
                "bring n1 back",
                "Delete it only if the newer data is lost",
                "!pcs constraint delete");
        assertReported(
                "simulate drbd-fence-constraint --why ms-r0",
                "the data on n2 may be old",
                "bring n1 back",
                "Delete it only if the newer data is lost",
                "!pcs constraint delete");
    }

    @Test
    void aVmInDoubtIsNotCountedAsUnharmed() {
        assertReported(
                "simulate xml-missing-on-target --policy continuity --standby xen2",
                "0 resources move live, 1 in doubt",
                "can't check that (not installed)",
                "next step: restore what the agent lacks on xen2",
                "xen2 can NOT be emptied: web");
        assertReported(
                "simulate p2p-still-copying --policy continuity --format json",
                "\"doubts\"",
                "`virsh domjobabort DOMAIN` on xen1");
    }

    @Test
    void theSourceOfAVmThatItsTargetCannotSeeIsNotEmpty() {
        assertReported(
                "simulate unseen-on-target --policy continuity --standby kvm1",
                "kvm1 can NOT be emptied: pg");
    }

    @Test
    void aVmThatItsTargetCannotSeeIsNotStartedAfterAnElection() {
        assertReported(
                "simulate unseen-after-election --policy continuity",
                "1 in doubt",
                "!start on",
                "!stop on");
        assertReported(
                "simulate unseen-after-election --policy continuity --why pg",
                "it has migrated to kvm4 and probably runs there",
                "Restore what the agent lacks on kvm4");
    }

    @Test
    void aPostCopyMigrationThatWasRefusedRestartsNothing() {
        assertReported("simulate post-copy-refused", "0 outages", "!stop on");
    }

    @Test
    void aSavedConnectionToAGuestNodeIsRead() {
        assertReported("simulate saved-guest-connection", "due to unrunnable g3 start");
    }

    @Test
    void aFailedStopIsRepairedAndCleanedUp() {
        assertReported(
                "simulate failed-stop-without-fencing --why pos-db",
                "disk full",
                "repair",
                "pcs resource cleanup pos-db node=n1");
        assertReported(
                "simulate failed-stop-without-fencing --standby n1", "n1 can NOT be emptied");
        assertReported(
                "audit failed-stop-without-fencing",
                "n1 can NOT be emptied",
                "pos-fs is ordered before pos-db");
    }

    @Test
    void anOrphanWhoseStopFailedCanBeGotRidOf() {
        assertReported(
                "simulate orphan-with-failed-stop --why oldvm",
                "removed from the configuration",
                "the stop of oldvm on n1 failed",
                "pcs resource cleanup oldvm node=n1");
    }

    @Test
    void aMemberOfAGroupInMaintenanceIsNotStopped() {
        assertReported(
                "simulate managed-member-of-group-in-maintenance --policy continuity --why shop-db",
                "Nothing happens to shop-db",
                "maintenance=false of its own");
    }

    @Test
    void interleavingSparesAVmWhenAHostComesBack() {
        assertReported(
                "simulate clones-not-interleaved --why vmx",
                "To avoid it: set interleave=true on gfs-clone");
        assertReported(
                "audit clones-not-interleaved", "returns, gfs and vmx restart", "interleave=true");
    }

    @Test
    void aBanThatAMoveLeftIsNamed() {
        assertReported(
                "simulate ban-left-by-move -d n2 --why mail --verbose",
                "cli-ban-mail-on-n1",
                "systole unpin mail",
                "pcs resource clear mail");
        assertReported(
                "simulate ban-left-by-move --standby n2 --policy continuity",
                "remove the ban of mail",
                "!on-drain=stay");
        assertReported("audit ban-left-by-move", "n2 is drained or fails, mail stays down");
    }

    @Test
    void aLostTicketComesBeforeTheFencingThatItCauses() {
        assertReported(
                "simulate lost-ticket --policy continuity --why geo",
                "because geo needs the ticket 'ticketA'",
                "To run it: grant the ticket");
    }

    @Test
    void thePromotionScoresAreReportedWithWhoSetsThem() {
        assertReported(
                "simulate promotion-moves-to-joining-host --why pgsql-ha",
                "the agent of pgsqld has set the promotion score 1001 on db1",
                "900 on db2",
                "<rsc_location id=\"pgsql-ha-promoted-on-db2\" rsc=\"pgsql-ha\" node=\"db2\" score=\"82\" role=\"Promoted\"/>");
    }

    @Test
    void anAuditReportsWhatItCouldNotTry() {
        assertReported(
                "audit drbd-fence-constraint",
                "Not in service, so not checked: n1.",
                "Not known to run, or about to stop: erp.");
    }

    @Test
    void noVmIsRestartedOnASuspicion() {
        for (String file : List.of("monitor-timed-out", "guest-was-rebooting"))
            assertReported(
                    "simulate " + file + " --policy continuity",
                    "0 outages",
                    "it is repeated on xen1",
                    "monitor=10000 on xen1");
        assertReported(
                "simulate harmless-parameter-changed --policy continuity",
                "set on-change=keep on domU1");
    }

    @Test
    void aSingleMigrationMakesRoom() {
        assertReported(
                "simulate one-migration-makes-room --why kvm-c", "systole migrate kvm-b small");
        assertReported(
                "simulate one-migration-makes-room --policy continuity --why kvm-c --why kvm-a",
                "kvm-c starts on small",
                "kvm-a migrates live from small to large");
    }

    @Test
    void aHealthyServiceIsNotStoppedToReturn() {
        assertReported(
                "simulate preferred-host-returns --policy continuity --why job",
                "it stays on n2",
                "give the constraint 'location-job-n1-INFINITY' the finite score");
    }

    @Test
    void aVmThatAFailedMigrationHasBlockedIsLocatedAndFreedByACleanUp() {
        assertReported(
                "simulate blocked-after-failed-migration --policy continuity --why books",
                "on-fail=block prevents a new attempt",
                "probably runs on sub1, not on sub2",
                "pcs resource cleanup books node=sub1",
                "books migrates live from sub1 to sub2",
                "!active in more than one place");
    }

    @Test
    void aThirdPartyVmHasItsMonitorRepeated() {
        assertReported(
                "simulate third-party-vm-monitor-timed-out --policy continuity",
                "0 outages",
                "it is repeated on sub1",
                "!Recover");
    }

    @Test
    void theFenceOfAStalePeerIsNeverLifted() {
        assertReported(
                "audit drbd-fenced-attribute --verbose",
                "2 problems found",
                "the data on sub2 may be stale",
                "restore the replication to sub2",
                "!drbd-fenced_books=0",
                "!delete");
    }

    @Test
    void anExclusivePinIsNamedOnce() {
        String line = "simulate exclusive-pin --standby hv1 --policy continuity --why relay";
        assertReported(line, "on-drain=stay");
        assertEquals(2, answer(line).split("pin-relay-onhv1", -1).length, answer(line));
    }

    @Test
    void aHostWhoseLibvirtdIsDeadIsFencedAfterTheHealthyVmHasLeft() {
        assertReported(
                "simulate libvirtd-dead --policy continuity --why logger --why hmi",
                "logger migrates live from hv1",
                "hmi waits until hv1 is fenced",
                "!itself",
                "!never");
        assertReported(
                "simulate libvirtd-dead --policy continuity",
                "hmi is lost with hv1 and starts again",
                "migrate_from on hv3 * Fencing hv1");
    }

    @Test
    void aHealthAgentMustBeAllowedOnItsUnhealthyNode() {
        assertReported(
                "simulate health-agent-locked-out --why disk-health",
                "To run it: set allow-unhealthy-nodes=true on disk-health-clone");
        assertReported(
                "simulate health-agent-locked-out --why-not web=n1",
                "#health-storage",
                "!allow-unhealthy-nodes");
    }

    @Test
    void aPrimaryWithoutASuccessorIsAFinding() {
        assertReported(
                "audit secondary-cannot-take-over",
                "2 problems found",
                "If db1 is drained or fails, hdb has no promoted instance",
                "promotion score -INFINITY on db2",
                "!stickiness");
    }

    @Test
    void anAddressIsNotSeparatedFromItsPrimary() {
        assertReported(
                "simulate address-left-on-secondary --why vip",
                "vip-with-hdb-clone",
                "!To avoid it");
        assertReported(
                "audit address-left-on-secondary --verbose",
                "!vip restarts",
                "!resource-stickiness");
    }

    @Test
    void remoteNodesAreHosts() {
        assertReported(
                "audit remote-hosts",
                "1 problem found",
                "If cmp1 is drained or fails, gpu stays down",
                "pcs constraint delete gpu-not-on-cmp2");
        assertReported(
                "simulate remote-hosts --fail cmp1 --why gpu",
                "gpu stops on cmp1",
                "cmp1 is lost",
                "may not run on ctl1, ctl2 or ctl3",
                "!delete the constraint 'gpu-on-computes'");
    }

    @Test
    void aFiniteScoreIsAdvisedInsteadOfADeletion() {
        assertReported(
                "audit kept-apart-on-two-hosts --verbose",
                "Fix: give the constraint 'member2-with-member1' the finite score",
                "!delete");
    }

    @Test
    void aSwitchoverIsCalledOne() {
        assertReported(
                "simulate healthy-database --policy continuity --standby db1",
                "stops on db1; the promoted role moves to db2",
                "!stays down");
    }

    @Test
    void aFailedProbeIsNotCalledAMigration() {
        assertReported(
                "simulate third-party-vms --policy continuity --op-inject books_monitor_0@sub2=1 --why books",
                "its probe or monitor failed on sub2",
                "!migration");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "healthy-database",
                "healthy-nfs-on-drbd",
                "bundle-replicas",
                "healthy-remote-hosts"
            })
    void aHealthyClusterHasNoFinding(String file) {
        assertReported("audit " + file, "No problems found: each host");
    }

    @Test
    void anAuditFitsTheTerminalAndBeginsWithItsVerdict() {
        var lines = answer("audit ../../../../../../examples/office/cib").lines().toList();
        assertTrue(lines.getFirst().startsWith("4 problems found"), lines.getFirst());
        assertEquals(List.of(), lines.stream().filter(it -> it.length() > 100).toList());
    }

    @Test
    void aLossWithoutFencingIsAnOutageInEachCommand() {
        assertReported(
                "simulate lost-without-fencing --fail n1 --policy continuity",
                "0 resources move live, 1 outage",
                "desk may still run there, because fencing is disabled");
        assertReported(
                "simulate lost-without-fencing --node-down n1 --policy continuity",
                "0 outages",
                "!may still run");
        assertReported(
                "audit lost-without-fencing",
                "1. Danger: Fencing is disabled.",
                "n1 none 1 outage none");
    }

    @Test
    void anOutweighedConstraintIsNamedAlsoThroughAGroup() {
        assertReported(
                "simulate ers-stays-with-ascs --why ers",
                "(colocation 'g-ers-with-g-ascs' -5000), but that is outweighed by stickiness +9000",
                "!To run it",
                "!How the nodes compare");
        assertReported("simulate ers-stays-with-ascs --why ers --verbose", "How the nodes compare");
    }

    @Test
    void aSwapWithoutRoomBeginsWithThePreferenceAndHasOneFix() {
        assertReported(
                "simulate swap-without-room --policy continuity --why big1",
                "stays on n1. because big1 prefers n2 (location 'big1-home' +1000)",
                "big1 and big2 can't swap hosts",
                "pcs node utilization n2 hv_memory=12000",
                "!stickiness",
                "!systole migrate");
    }

    @Test
    void aRestartForUnfencingCanBeAvoidedUnderACondition() {
        assertReported(
                "simulate scsi-devices-changed --policy continuity --why fs",
                "set requires=fencing on fs, if it uses no disk");
        assertReported(
                "simulate scsi-devices-changed --policy continuity --why wiki",
                "Nothing happens to wiki",
                "!pcs ",
                "!on-drain");
    }

    @Test
    void maintenanceModeIsOneProblemAndItsEndIsForetold() {
        assertReported(
                "audit maintenance-scores-lost",
                "1. Danger: The whole cluster is in maintenance mode.",
                "When the mode ends, hana is demoted on n1.",
                "were not simulated",
                "!stays down",
                "!can NOT be emptied");
        assertReported(
                "simulate maintenance-scores-lost --why hana",
                "When the maintenance ends, hana is demoted on n1.");
    }

    @Test
    void noFixFencesAHostThatLeftInMaintenance() {
        assertReported(
                "simulate maintenance-node-stopped --policy continuity --why erp",
                "because erp may still run on n1",
                "start Pacemaker on n1",
                "When the maintenance ends, n1 is fenced",
                "!unmaintenance");
    }

    @Test
    void theConditionOfAnOptionalSetNamesAllThatItAffects() {
        String condition =
                "make the ordering 'boot-order' optional, if files, print and erp can each run";
        assertReported("audit start-chain", condition);
        assertReported("simulate start-chain-disabled --policy continuity --why erp", condition);
    }

    @Test
    void aVmThatRunsTwiceComesFirst() {
        assertReported(
                "audit autostart-twice",
                "1. Danger: erp runs on n1 and n2 at once. Its disk may be damaged",
                "autostart",
                "erp stops on n1 and n2",
                "!needless",
                "!avoidable");
        assertReported(
                "simulate autostart-twice --policy continuity",
                "erp stops on every host on which it runs",
                "!comes first by name");
    }

    @Test
    void whatStillRunsWithoutQuorumCanBeFrozen() {
        assertReported(
                "simulate two-nodes-no-quorum --policy continuity --why erp",
                "pcs property set no-quorum-policy=freeze");
        assertReported(
                "audit two-nodes-no-quorum", "1. Danger: The cluster has no quorum without n2.");
    }

    @Test
    void aRestartWithoutAFixIsNotNeedless() {
        assertReported(
                "audit vm-on-exclusive-fs",
                "it is mounted on one host at a time",
                "!needless",
                "!avoidable",
                "!allow-migrate",
                "!continuity");
    }

    @Test
    void aCapacityThatAnAgentWritesIsNotToBeSetByHand() {
        assertReported(
                "simulate hv-memory-zero --policy continuity --why erp",
                "sizes (the agent NodeUtilization) has set hv_memory=0 on n1, and would undo a value",
                "!pcs node utilization");
    }

    @Test
    void dlmFailsForLackOfFencing() {
        assertReported(
                "simulate dlm-without-fencing --policy continuity --why erp",
                "dlm refuses to start while fencing is disabled",
                "!wrong configuration");
    }

    @Test
    void oneOfTwoHostsHasAWayOutIfTheOtherStaysDead() {
        assertReported(
                "simulate power-cut-one-host --policy continuity --why erp",
                "bring n2 back",
                "make sure that it is powered off, and only then run `pcs quorum unblock`",
                "!no-quorum-policy=ignore");
    }

    @Test
    void storageThatFailedOnAllHostsIsCleanedUpOnAll() {
        assertReported(
                "simulate nas-late-after-power-cut --policy continuity --why erp",
                "repair what failed on n1 and n2, then clean up nas",
                "!node=n1");
        assertReported(
                "audit nas-late-after-power-cut",
                "Danger: erp and wiki should run, but stay down",
                "!No problems");
    }

    @Test
    void hostsThatDeclareNoCapacityAreNotCalledFull() {
        assertReported(
                "simulate xen-no-capacity --policy continuity --why erp",
                "n1 declares no capacity",
                "declare the capacity of n1 and n2",
                "!0 are free",
                "!take its room");
        assertReported("audit xen-no-capacity", "erp and wiki should run, but will be stopped");
    }

    @Test
    void aPartnerThatMustBeAvoidedIsTheCauseWhicheverWayTheConstraintPoints() {
        assertReported(
                "simulate migrate-onto-partner --why-not dns1=n3",
                "dns1 will not run on n3. because dns1 must not run where dns2 does (constraint 'dns-apart')",
                "!-300");
    }

    @Test
    void aColocationThatTheHostSatisfiesIsNoCause() {
        assertReported(
                "simulate two-lvs-at-once --policy continuity --standby n1 --why erp --verbose",
                "the start of lv-erp on n2 failed",
                "!may not run on n2: colocation",
                "!this interrupts");
    }

    @Test
    void anOrderingAfterTheStartOfADiskIsFixedForAllVms() {
        assertReported(
                "audit drbd-ordered-after-start",
                "erp and files may start before the promotion",
                "id=\"erp-a-clone-then-erp\" first-action=\"promote\" then-action=\"start\"",
                "id=\"files-a-clone-then-files\" first-action=\"promote\"");
    }

    @Test
    void instancesThatEndWithTheirHostAreNoOutages() {
        assertReported(
                "audit xen-two-primaries", "n1 1 outage, avoidable 1 outage none", "!Danger");
    }

    @Test
    void storageThatIsAwayStopsNothingAndIsNotBlamedOnADrain() {
        assertReported(
                "simulate nas-away-on-all-hosts --policy continuity --why db",
                "Nothing happens to db",
                "db is left alone: store");
        assertReported(
                "audit nas-away-on-all-hosts",
                "store does not answer on any host",
                "The policy continuity waits instead",
                "!is drained");
    }

    @Test
    void aFixCoversAllVmsWithItsCauseOrNamesTheOthers() {
        assertReported(
                "audit lock-of-dead-host",
                "pcs resource cleanup dns pcs resource cleanup wiki",
                "failure-timeout");
        assertReported("simulate lock-of-dead-host --why dns", "The same is needed for wiki.");
    }

    @Test
    void aGivenAttributeWinsOverTheTransientOne() {
        assertReported(
                "simulate overload-rule --policy continuity --node-attribute n1:load-state=high --why db",
                "db migrates live from n1");
    }

    @Test
    void theRepairBehindARuleNamesTheRule() {
        assertReported(
                "simulate overload-and-host-lost --policy continuity --fail n1 --why db",
                "so that the rule of 'db-off-busy' no longer applies");
    }

    @Test
    void aMountIsAbsentFromItsServerByDesign() {
        assertReported("audit nfs-server-in-cluster", "No problems found");
        assertReported(
                "simulate nfs-server-in-cluster --why store",
                "must not run where nas does",
                "!finite score");
    }

    @Test
    void theOnlyCurrentCopyIsNotDrained() {
        assertReported(
                "simulate drbd-still-syncing --standby n2",
                "n2 has the only current data of r0",
                "!* Stop");
        assertReported(
                "audit drbd-still-syncing", "n2 can NOT be emptied", "the only current data of r0");
    }

    @Test
    void aVmThatIsOnlyOrderedAfterItsMountGetsAColocation() {
        assertReported(
                "audit ordered-not-colocated",
                "Danger: Nothing keeps erp and mail on the host where erp-fs and mail-fs are active",
                "<rsc_colocation id=\"erp-with-erp-fs\"",
                "!on-move=keep");
        assertReported(
                "simulate ordered-not-colocated --standby n1 --policy pacemaker --why erp",
                "by stop and start",
                "!optional",
                "!constraint delete");
        assertReported(
                "simulate ordered-not-colocated --standby n1",
                "0 resources move live",
                "!on-move=keep");
    }

    @Test
    void pathsAndTypesShowTheConstraintsThatAreMissing() {
        assertReported(
                "audit gfs2-without-constraints",
                "erp has config=/kvm/erp.xml",
                "erp-after-fs-clone",
                "erp-with-fs-clone",
                "fs-clone-after-dlm-clone",
                "fs-clone-with-promoted-r0-clone");
        assertReported(
                "simulate gfs2-without-constraints --standby n1 --policy pacemaker --why erp",
                "by stop and start",
                "!erp allow-migrate=true");
    }

    @Test
    void aStartOnADisconnectedCopyIsAnnounced() {
        assertReported(
                "audit drbd-disconnected",
                "n2 is not connected. If n1 is lost, erp would start on old data",
                "fencing",
                "!resync");
        assertReported(
                "simulate drbd-disconnected --fail n1 --why erp", "erp may get old data on n2");
    }

    @Test
    void aStopThatOutlastsTheShutdownOfItsHostIsNamed() {
        assertReported(
                "audit slow-shutdown",
                "The stop of win may take 45m, but shutdown-escalation allows 20m",
                "A plain reboot of n1");
    }

    @Test
    void aClassThatPacemaker3DropsIsNamedBeforeAndAfterTheUpgrade() {
        assertReported(
                "audit half-upgraded",
                "Pacemaker 3 drops the class nagios",
                "db is no longer watched");
        assertReported(
                "simulate on-pacemaker-3 --why db-port",
                "Pacemaker 3 drops the class nagios",
                "!removed from");
    }

    @Test
    void theRepairOfOneHostSavesNoVmOfAnotherThatIsFenced() {
        assertReported(
                "simulate slow-shutdown -i win_stop_0@n1=1 -i fence-n1_stop_0@n2=1 -i fence-n2_stop_0@n3=1 --quorum true",
                "assuming the repair works",
                "!migrates live");
    }

    @Test
    void aCloneWithTooFewInstancesBlocksNoDrain() {
        assertReported(
                "audit third-host-clone-max",
                "n3 can't take VMs while clone-max of base is 2",
                "clone-max=3",
                "!can NOT be emptied",
                "!on-drain");
    }

    @Test
    void noFixOverridesARuleByTheClock() {
        assertReported("audit failback-on-weekends", "No problems found", "!resource-stickiness");
        assertReported(
                "simulate test-beds-off-at-night -t 2027-01-11T20:00:00Z --why testbed --why demo",
                "testbed stops on",
                "the rule of 'testbed-evening'",
                "the rule of 'demo-evening'",
                "until 2027-01-12 00:00:00",
                "!target-role=Started");
        assertReported("audit standby-by-the-clock", "No problems found");
    }

    @Test
    void theLossOfARoomIsTried() {
        assertReported(
                "audit two-rooms",
                "If the hosts with site=a (a1 and a2) are lost together, dc1, dc2 and erp will stay down",
                "lose the quorum");
        assertReported("simulate two-rooms --fail a1 --fail a2 --why dc2", "dc2 stops", "quorum");
    }

    @Test
    void disksThatOnlyAMigrationCopiesAreADanger() {
        assertReported(
                "audit local-disks-copied",
                "Danger: Only a live migration carries the disks of files and proxy",
                "Systole starts the VM on no other host");
    }

    @Test
    void twoResourcesForOneGuestAreADanger() {
        assertReported("audit two-resources-one-guest", "Danger", "web and web2");
    }

    @Test
    void oneCauseIsOneProblemWithOneCommand() {
        assertReported(
                "audit one-cause-many-problems",
                "1 problem found",
                "pcs node unstandby n1",
                "pcs resource defaults update resource-stickiness=100",
                "!systole shutdown",
                "!the others need the same");
    }

    @Test
    void theDeclaredMemoryShowsThatATimeoutIsTooShort() {
        assertReported(
                "audit no-migration-timeout",
                "dhcp has 20 s to migrate, and its memory takes 41 s");
    }

    @Test
    void aMemberThatTheVmDoesNotNeedGoesLastInItsGroup() {
        assertReported(
                "audit mail-resource-before-vm",
                "pcs resource group add g-web web-mail --after web",
                "!on-drain");
    }
}
