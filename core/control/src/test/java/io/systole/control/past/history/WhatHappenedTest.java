package io.systole.control.past.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.past.trace.Downtime;
import io.systole.control.past.trace.HostEvent;
import io.systole.control.past.trace.HostEvent.Kind;
import io.systole.model.NodeName;
import java.io.StringReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Series of documents as Pacemaker 2.1 writes them, each a second after the one before. At first `vm` runs on xen1.
class WhatHappenedTest {
    private static final Instant NOON = Instant.parse("2026-01-05T12:00:00Z");
    private static final String ONLINE =
            "in_ccm='true' crmd='online' join='member' expected='member'";
    private static final String LOST =
            "in_ccm='false' crmd='offline' join='down' expected='member'";
    private static final String OFF = "in_ccm='false' crmd='offline' join='down' expected='down'";
    private static final String OFF_BY_NEW_DC = OFF + " crm-debug-origin='do_state_transition'";
    private static final String AGENT = "class='ocf' provider='heartbeat' type='Xen'";
    private static final NodeName XEN1 = new NodeName("xen1");
    private static final NodeName XEN2 = new NodeName("xen2");

    private final Map<String, String> operations = new TreeMap<>();
    private final List<JournalEntry> entries = new ArrayList<>();
    private String xen1 = ONLINE;
    private String xen2 = ONLINE;
    private int missedChanges;
    private boolean hasQuorum = true;
    private boolean hasHistories = true;
    private String attributes = "";
    private int second;

    @BeforeEach
    void start() {
        result(1, "start", 0);
        second = 100;
    }

    /// Each in a transition of its own.
    ///
    /// @param code -1 while it is under way
    private void result(int host, String task, int code) {
        result(host, task, code, second);
    }

    private void result(int host, String task, int code, int transition) {
        String id = task.startsWith("migrate") ? task : "last";
        operations.put(
                host + id,
                "<lrm_rsc_op id='vm_%s_0' operation='%s' interval='0' call-id='%d' transition-key='1:%d:0:dc' transition-magic='%d' op-status='%d' rc-code='%d' last-rc-change='%d' exec-time='1000' migrate_source='xen1' migrate_target='xen2'/>"
                        .formatted(
                                id,
                                task,
                                code < 0 ? -1 : second,
                                transition,
                                code,
                                Math.min(code, 0),
                                Math.abs(code),
                                NOON.getEpochSecond() + second));
        report();
    }

    private void becomes(String state) {
        xen1 = state;
        report();
    }

    private String host(int id, String state) {
        if (!hasHistories)
            return "<node_state id='%1$d' uname='xen%1$d' %2$s/>".formatted(id, state);
        String own =
                operations.entrySet().stream()
                        .filter(it -> it.getKey().startsWith("" + id))
                        .map(Map.Entry::getValue)
                        .collect(Collectors.joining());
        return "<node_state id='%1$d' uname='xen%1$d' %2$s>%5$s<lrm><lrm_resources><lrm_resource id='vm' %4$s>%3$s</lrm_resource></lrm_resources></lrm></node_state>"
                .formatted(id, state, own, AGENT, id == 1 ? attributes : "");
    }

    private void report() {
        String text =
                "<cib num_updates='%d' have-quorum='%b'><configuration><nodes><node id='1' uname='xen1'/><node id='2' uname='xen2'/></nodes><resources><primitive id='vm' %s/></resources></configuration><status>%s%s</status></cib>"
                        .formatted(
                                entries.size() + missedChanges,
                                hasQuorum,
                                AGENT,
                                host(1, xen1),
                                host(2, xen2));
        Element document =
                ((XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(new StringReader(text), "a test"))
                        .root();
        entries.add(
                new JournalEntry(
                        NOON.plusSeconds(second++),
                        new CibUpdate(
                                LossDelay.notedIn(document, Duration.ofSeconds(8)),
                                Optional.empty())));
    }

    private List<String> events() {
        var messages =
                new ClusterEventFinder(
                        entries.getFirst().update().document(), entries.getFirst().at());
        return entries.stream()
                .skip(1)
                .flatMap(it -> messages.after(it.update().document(), it.at()).stream())
                .map(ClusterEvent::message)
                .toList();
    }

    private List<PastResourceChange> movements() {
        return ClusterHistory.of(entries).decisions().stream()
                .flatMap(it -> it.movements().stream())
                .toList();
    }

    private List<HostEvent> hosts() {
        return ClusterHistory.of(entries).hosts();
    }

    private List<Downtime.Cause> causes() {
        return ClusterHistory.of(entries).timeline().downtimes().stream()
                .map(Downtime::cause)
                .toList();
    }

    private void loseXen1DuringAMigration() {
        result(1, "migrate_to", -1);
        second = 120;
        becomes(LOST);
        operations.clear();
        becomes(OFF);
        second = 133;
        result(2, "start", 0);
    }

    @Test
    void aVmIsDownFromTheMomentItsHostFellSilent() {
        loseXen1DuringAMigration();
        assertEquals(
                List.of(Kind.LOST, Kind.FENCED), hosts().stream().map(HostEvent::what).toList());
        assertEquals(NOON.plusSeconds(112), hosts().getFirst().at());
        assertEquals(
                new PastResourceChange.Result.Failed("xen1 went down", Duration.ofSeconds(12)),
                movements().getFirst().result());
        assertEquals(Optional.of(Duration.ofSeconds(22)), movements().getLast().down());
        assertEquals(
                List.of(
                        "vm migrates from xen1 to xen2.",
                        "xen1 is lost.",
                        "vm went down with xen1. The recovery waits until it is fenced: `systole fence status`.",
                        "xen1 has been fenced.",
                        "vm is started on xen2."),
                events());
    }

    /// As the source sees it: the target is lost and returns, and probes then find the VM there.
    private void findOnTheReturnedTarget(int missed) {
        result(1, "migrate_to", -1);
        xen2 = LOST;
        report();
        missedChanges = missed;
        operations.clear();
        xen2 = ONLINE;
        report();
        result(1, "monitor", 7);
        result(2, "monitor", 0);
    }

    @Test
    void probesProveAnArrivalIfNoChangeWasMissed() {
        findOnTheReturnedTarget(0);
        assertEquals(
                List.of(new PastResourceChange.Result.Done(Duration.ofSeconds(5))),
                movements().stream().map(PastResourceChange::result).toList());
    }

    @Test
    void probesProveNoArrivalOnAHostThatMayHaveStartedTheVmUnseen() {
        findOnTheReturnedTarget(50);
        assertEquals(
                List.of(new PastResourceChange.Result.Unfinished()),
                movements().stream().map(PastResourceChange::result).toList());
    }

    @Test
    void theFencerReportsWhoHasFencedAndWhatFailed() {
        loseXen1DuringAMigration();
        var reported =
                HostEvent.withFencings(
                        hosts(),
                        List.of(
                                new PastFencing(
                                        XEN1,
                                        FenceAction.REBOOT,
                                        Optional.of(XEN2),
                                        NOON.plusSeconds(121),
                                        true),
                                new PastFencing(
                                        XEN1,
                                        FenceAction.REBOOT,
                                        Optional.of(XEN2),
                                        NOON.plusSeconds(120),
                                        false)));
        assertEquals(
                List.of(Kind.LOST, Kind.FENCING_FAILED, Kind.FENCED),
                reported.stream().map(HostEvent::what).toList());
        assertEquals(Optional.of(XEN2), reported.getLast().by());
    }

    @Test
    void aHostThatIsFencedWhileItIsOnlineHasNotLeft() {
        operations.clear();
        becomes(
                "in_ccm='true' crmd='online' join='down' expected='down' crm-debug-origin='send_stonith_update'");
        becomes(OFF);
        assertEquals(List.of("xen1 has been fenced.", "vm went down with xen1."), events());
    }

    @Test
    void nothingGoesDownWithAControllerOrWithAHostThatLeaves() {
        becomes("in_ccm='true' crmd='offline' join='down' expected='member'");
        becomes(ONLINE);
        result(1, "stop", 0);
        becomes(OFF);
        assertEquals(List.of("vm is stopped on xen1.", "xen1 has left the cluster."), events());
    }

    /// A CIB manager that has just started has only the attributes that were written since.
    @Test
    void aJoiningHostHasNotLeftWhenItsEntryIsCompleted() {
        result(1, "stop", 0);
        becomes(OFF);
        becomes("in_ccm='true' crmd='online' expected='down'");
        becomes("in_ccm='true' crmd='online' join='down' expected='down'");
        becomes(ONLINE);
        assertEquals(
                List.of(Kind.LEFT, Kind.JOINED), hosts().stream().map(HostEvent::what).toList());
    }

    /// A cut-off host that becomes its own DC writes `expected=down` for the hosts other than the former DC.
    @Test
    void aHostWithoutQuorumDoesNotTakeTheOthersForGone() {
        hasQuorum = false;
        becomes(OFF);
        assertEquals(List.of(Kind.LOST), hosts().stream().map(HostEvent::what).toList());
    }

    /// Of two hosts, one that is cut off keeps its quorum. If its CIB manager has just restarted, it has no history of the other.
    @Test
    void aHostThatHasForgottenTheOtherDoesNotTakeItForGone() {
        hasHistories = false;
        becomes(OFF);
        becomes(OFF);
        assertEquals(List.of(Kind.LOST), hosts().stream().map(HostEvent::what).toList());
    }

    /// Of two hosts, one that is cut off writes `expected=down` for the other if its own controller restarts meanwhile.
    @Test
    void aHostWhoseVmWasNeverStoppedHasNotLeft() {
        becomes(OFF);
        becomes(OFF);
        assertEquals(List.of(Kind.LOST), hosts().stream().map(HostEvent::what).toList());
    }

    /// A controller that restarts while the other host is cut off has never met it, and records it as down.
    @Test
    void anEmptyHostThatANewDcHasNeverMetHasNotLeft() {
        result(1, "stop", 0);
        becomes(OFF_BY_NEW_DC);
        assertEquals(List.of(Kind.LOST), hosts().stream().map(HostEvent::what).toList());
    }

    /// Its attributes are erased before its successor records it as down.
    @Test
    void aDcThatShutsDownHasLeft() {
        attributes =
                "<transient_attributes id='1'><instance_attributes id='s'><nvpair id='d' name='shutdown' value='1767614500'/></instance_attributes></transient_attributes>";
        result(1, "stop", 0);
        attributes = "";
        becomes(ONLINE);
        becomes(OFF_BY_NEW_DC);
        assertEquals(List.of(Kind.LEFT), hosts().stream().map(HostEvent::what).toList());
    }

    @Test
    void aHostWithoutQuorumDoesNotTakeTheOthersForFenced() {
        hasQuorum = false;
        becomes(LOST);
        becomes(OFF);
        assertEquals(List.of(Kind.LOST), hosts().stream().map(HostEvent::what).toList());
    }

    /// If the DC fails before it has fenced the host, its successor records the host as down, also while that returns.
    @ParameterizedTest
    @CsvSource({"false, true", "true, true", "true, false"})
    void anEmptyHostThatIsLostAndRecordedAsDownHasNotBeenFenced(
            boolean isMember, boolean keepsHistory) {
        result(1, "stop", 0);
        becomes(LOST);
        if (!keepsHistory) operations.clear();
        becomes("in_ccm='%b' crmd='offline' join='down' expected='down'".formatted(isMember));
        becomes(ONLINE);
        assertEquals(
                List.of(Kind.LOST, Kind.JOINED), hosts().stream().map(HostEvent::what).toList());
    }

    /// A host that was cut off for a moment is its own DC. Its writes about the others may arrive after its return.
    @ParameterizedTest
    @CsvSource({"member", "down"})
    void anEmptyMemberThatHasNotAskedToShutDownHasNotLeft(String join) {
        result(1, "stop", 0);
        becomes("in_ccm='true' crmd='offline' join='%s' expected='down'".formatted(join));
        becomes(ONLINE);
        assertEquals(List.of(), hosts());
    }

    @Test
    void aHostCanBeConfirmedToBeOffWithoutQuorum() {
        hasQuorum = false;
        becomes(LOST);
        operations.clear();
        becomes(OFF + " crm-debug-origin='send_stonith_update'");
        becomes(OFF);
        assertEquals(
                List.of(Kind.LOST, Kind.FENCED), hosts().stream().map(HostEvent::what).toList());
    }

    @Test
    void aHostThatTakesTheQuorumWithItHasLeft() {
        result(1, "stop", 0);
        hasQuorum = false;
        becomes(OFF);
        assertEquals(List.of(Kind.LEFT), hosts().stream().map(HostEvent::what).toList());
    }

    @Test
    void historiesThatAreWrittenAgainAfterAnElectionAreNoNews() {
        result(1, "migrate_to", 0);
        result(2, "migrate_from", 0);
        result(1, "stop", 0);
        var known = new TreeMap<>(operations);
        operations.clear();
        report();
        known.forEach((place, entry) ->
                operations.put(place, entry.replace("vm_migrate_from_0", "vm_last_0")));
        report();
        assertEquals(List.of("vm has arrived on xen2."), events());
        assertEquals(1, movements().size());
    }

    @Test
    void anOldFailureThatComesUpAgainIsNoNews() {
        result(1, "migrate_to", 1);
        String failure = operations.remove("1migrate_to");
        entries.clear();
        second = 500;
        report();
        operations.put("1migrate_to", Objects.requireNonNull(failure));
        report();
        assertEquals(List.of(), events());
    }

    @Test
    void clearingTheTargetOfAFailedMigrationStopsNothing() {
        result(1, "migrate_to", 1);
        result(2, "stop", 0);
        assertEquals(List.of("vm could not migrate from xen1 to xen2."), events());
        assertEquals(1, movements().size());
    }

    @Test
    void theCopyThatAProbeFindsBesideTheRunningGuestIsRemovedAndNotStopped() {
        result(1, "migrate_to", 1);
        result(2, "monitor", 0);
        result(1, "monitor", 0);
        result(2, "stop", 0);
        assertEquals(
                List.of(
                        "vm could not migrate from xen1 to xen2.",
                        "The incomplete copy of vm on xen2 is removed."),
                events());
        assertEquals(1, movements().size());
    }

    @Test
    void aMigrationWhoseResultWasLostEndsWithTheProbes() {
        result(1, "migrate_to", -1);
        operations.remove("1migrate_to");
        result(2, "monitor", 0);
        result(1, "monitor", 7);
        result(1, "stop", 0);
        assertEquals(
                List.of(new PastResourceChange.Result.Done(Duration.ofSeconds(3))),
                movements().stream().map(PastResourceChange::result).toList());
    }

    @Test
    void aWholeMigrationBetweenTwoDocumentsStopsNothing() {
        result(1, "migrate_to", 0, 7);
        result(2, "migrate_from", 0, 7);
        operations.remove("1migrate_to");
        result(1, "stop", 0, 7);
        entries.subList(1, 3).clear();
        assertEquals(List.of("vm has arrived on xen2."), events());
    }

    @Test
    void theCleanUpAfterAMigrationFromBeforeTheFirstDocumentStopsNothing() {
        result(1, "migrate_to", 0);
        result(2, "migrate_from", 0);
        result(1, "stop", -1);
        result(1, "stop", 0);
        for (int dropped : List.of(2, 1)) {
            entries.subList(0, dropped).clear();
            assertEquals(List.of(), events());
        }
    }

    @Test
    void theCopyOnTheTargetIsRemovedWhenTheVmHasFailedOnItsSource() {
        result(1, "migrate_to", 1);
        result(2, "monitor", 0);
        result(1, "monitor", 1);
        result(2, "stop", 0);
        result(1, "stop", 0);
        assertEquals(
                List.of(
                        "vm could not migrate from xen1 to xen2.",
                        "The incomplete copy of vm on xen2 is removed.",
                        "vm is stopped on xen1."),
                events());
    }

    @Test
    void aVmGoesDownWithASourceThatHasNotAnsweredItsProbe() {
        result(1, "migrate_to", 1);
        result(2, "monitor", 0);
        becomes(LOST);
        assertEquals(List.of("vm"), hosts().getFirst().resources());
    }

    @ParameterizedTest
    @CsvSource({
        "7, 7, CRASHED",
        "7, 1, UNKNOWN",
        "1, 1, STOPPED",
        "0, 0, STOPPED",
        "1, 7, STOPPED"
    })
    void afterAFailedMigrationTheCauseIsKnownIfBothHostsAgree(
            int source, int target, Downtime.Cause cause) {
        result(1, "migrate_to", 1);
        result(1, "monitor", source);
        result(2, "monitor", target);
        result(1, "stop", 0);
        result(2, "stop", 0);
        result(1, "start", 0);
        assertEquals(List.of(cause), causes());
        assertEquals(cause == Downtime.Cause.UNKNOWN, movements().getLast().down().isEmpty());
    }

    @Test
    void theCopyThatALostSourceWasStillFillingIsNoSecondCause() {
        result(1, "migrate_to", -1);
        becomes(LOST);
        result(2, "monitor", 0);
        result(2, "stop", 0);
        result(2, "start", 0);
        assertEquals(List.of(Downtime.Cause.LOST), causes());
    }

    @Test
    void aStartWhoseResultWasLostMayHaveWorked() {
        result(1, "stop", 0);
        result(1, "start", -1);
        result(1, "monitor", 1);
        result(1, "stop", 0);
        assertEquals(List.of(Downtime.Cause.STOPPED, Downtime.Cause.UNKNOWN), causes());
    }

    @Test
    void aStopWhoseResultWasLostIsNoCrash() {
        result(1, "stop", -1);
        result(1, "monitor", 7);
        assertEquals(List.of(Downtime.Cause.STOPPED), causes());
    }

    @Test
    void aVmGoesDownWithAHostWhoseHistoryWasErased() {
        operations.clear();
        report();
        becomes(LOST);
        assertEquals(List.of("vm"), hosts().getFirst().resources());
    }

    @Test
    void theTimeDownSpansDecisionsAndFailedStarts() {
        result(1, "stop", 0);
        result(2, "start", 1);
        result(2, "stop", 0);
        second = 140;
        result(1, "start", 0);
        assertEquals(Optional.of(Duration.ofSeconds(41)), movements().getLast().down());
    }

    @Test
    void theSchedulersInputsAreEnoughToTellARestart() {
        result(1, "stop", 0, 7);
        result(2, "start", 0, 7);
        entries.remove(1);
        assertEquals(
                List.of(PastResourceChange.Manner.RESTARTED),
                movements().stream().map(PastResourceChange::manner).toList());
        assertEquals(Optional.of(Duration.ofSeconds(2)), movements().getFirst().down());
    }
}
