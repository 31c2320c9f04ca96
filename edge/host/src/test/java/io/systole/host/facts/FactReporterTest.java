package io.systole.host.facts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibWriter;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.cluster.report.MigrationProblem.Kind;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.facts.DefectFinder;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.control.guest.xen.XenDomain.State;
import io.systole.host.protocol.ListedDomain;
import io.systole.host.protocol.ListedDomain.Migration;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import java.io.StringReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/// What kvm2 publishes about `web`, which the cluster has on kvm1. Its domain is `www`.
class FactReporterTest implements TaskStatus {
    private static final NodeName KVM1 = new NodeName("kvm1");
    private static final NodeName KVM2 = new NodeName("kvm2");
    private static final PrecheckResult DEFINED = new PrecheckResult.Defined("web", "1", "www");
    private static final PrecheckResult MISSING =
            new PrecheckResult.Lacks("web", Kind.DEFINITION_MISSING, "/etc/web.xml");
    private static final String DOCUMENT =
            """
            <cib validate-with='pacemaker-3.9' crm_feature_set='3.19.0' have-quorum='1' dc-uuid='1'><configuration>
            <crm_config><cluster_property_set id='o'><nvpair id='f' name='stonith-enabled' value='false'/></cluster_property_set></crm_config>
            <nodes><node id='1' uname='kvm1'/><node id='2' uname='kvm2'/></nodes>
            <resources><primitive id='web' class='ocf' provider='heartbeat' type='VirtualDomain'>
              <instance_attributes id='w'><nvpair id='wc' name='config' value='/etc/web.xml'/></instance_attributes></primitive></resources>
            <constraints><rsc_location id='home' rsc='web' node='kvm1' score='50'/></constraints>
            </configuration><status>
            <node_state id='1' uname='kvm1' in_ccm='true' crmd='online' join='member' expected='member'/>
            <node_state id='2' uname='kvm2' in_ccm='true' crmd='online' join='member' expected='member'>
              <transient_attributes id='2'><instance_attributes id='s'><nvpair id='a' name='#systole-facts' value='FACTS'/></instance_attributes>
              </transient_attributes></node_state>
            </status></cib>
            """;

    private static final String HERE = DOCUMENT.replace("node='kvm1'", "node='kvm2'");

    private Instant now = Instant.parse("2026-01-05T08:00:00Z");
    private String running = atRest(DOCUMENT);
    private final List<String> writes = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private String inAttrd = "";
    private String inCib = "";
    private Element document = parse(running.replace("FACTS", ""));
    private String domains = "ok";
    private int listings;
    private int secondsToList;
    private FactReporter reporter = start();

    @Test
    void aHealthyHostWritesNothing() {
        check(DEFINED);
        pass(120);
        assertEquals(List.of(), writes);
    }

    @Test
    void aDefectNeedsTwoChecksAndEndsWithOne() {
        check(MISSING);
        assertEquals("", inCib);
        check(MISSING);
        assertEquals("web definition-missing /etc/web.xml", inCib);
        check(DEFINED);
        assertEquals("", inCib);
    }

    @Test
    void aGuestIsKnownByItsNameOnTheSourceWhateverTheFileHereSays() {
        var other = new PrecheckResult.Defined("web", "2", "shop");
        check(other);
        check(other);
        assertEquals("web other-name shop", inCib);
        domains = listed(State.RUNNING);
        pass(2);
        assertTrue(inCib.matches("web hidden \\d+ www\\|web other-name shop"), inCib);
    }

    @Test
    void aPausedCopyIsNoStray() {
        check(MISSING);
        domains = listed(State.PAUSED);
        pass(60);
        assertEquals(List.of(), writes);
    }

    @Test
    void aStrayIsWrittenOnceAMinute() {
        reportStray();
        pass(125);
        assertEquals(3, writes.size(), writes::toString);
    }

    @Test
    void aHypervisorThatFailsTwiceEndsTheReportAndIsNamed() {
        reportStray();
        domains = "virsh: error: failed to connect to the hypervisor";
        pass(1);
        assertTrue(inCib.startsWith("web running"), inCib);
        pass(1);
        assertEquals("", inCib);
        assertTrue(failures.getFirst().contains("failed to connect"), failures::toString);
    }

    @Test
    void aRestartLeavesNoGap() {
        reportStray();
        reporter = start();
        check(DEFINED);
        pass(10);
        assertEquals(1, writes.size(), writes::toString);
    }

    @Test
    void aReportThatIsErasedFromTheCibIsWrittenAgain() {
        reportStray();
        setInCib("");
        pass(12);
        assertTrue(inCib.startsWith("web running"), writes::toString);
    }

    /// A refresh would bring back `shutdown`, and the DC would shut the host down again when it returns.
    @Test
    void aHostThatShutsDownDoesNotRestoreItsErasedAttributes() {
        check(MISSING);
        check(MISSING);
        pass(60);
        setInCib("");
        check(MISSING);
        assertFalse(writes.contains("--refresh"), "the CIB still shows the host as online");

        running = running.replace("crmd=\"online\"", "crmd=\"offline\"");
        setInCib("");
        pass(60);
        check(MISSING);
        assertFalse(writes.contains("--refresh"), "the CIB shows that its controller has ended");
    }

    // ---- The same host, with `web` running on it.

    @Test
    void aGuestThatTheInspectionMissesIsReportedAsAbsentByTheNextPoll() {
        runHere();
        domains = "ok";
        inspect();
        assertTrue(inCib.matches("web domain absent \\w+"), inCib);

        listings = 0;
        pass(65);
        assertEquals(1, writes.size(), writes::toString);
        assertTrue(listings <= 3, listings + " listings");

        domains = listed(State.RUNNING);
        inspect("web");
        assertEquals("", inCib);
    }

    @Test
    void theGuestOfANewVmHasItsFilesCheckedAtOnce() {
        reporter.checked(snapshot(), List.of(), Map.of());
        pass(1);
        assertFalse(reporter.isCheckDue(snapshot()));
        inspect("web");
        assertTrue(reporter.isCheckDue(snapshot()));

        check(DEFINED);
        reporter.isCheckDue(snapshot()); // Takes the turn for the first sight of the DC.
        inspect();
        inspect("web");
        assertFalse(reporter.isCheckDue(snapshot()), "a known guest needs no check");
    }

    @Test
    void aSlowListingDoesNotDelayTheOneForAMissedGuest() {
        runHere();
        secondsToList = 3;
        listings = 0;
        while (listings == 0) inspect("web");
        domains = "ok";
        inspect();
        assertTrue(inCib.startsWith("web domain absent"), inCib);
    }

    @Test
    void aGuestIsAbsentOnlyOnceXenHasGivenUpItsReboot() {
        runHere();
        domains = listed(State.ENDED);
        inspect();
        pass(10);
        assertEquals(List.of(), writes);
        domains = "ok";
        pass(1);
        assertTrue(inCib.startsWith("web domain absent"), inCib);
    }

    @Test
    void neitherAFailedListingNorAGuestThatIsBeingHandedOverIsAbsent() {
        runHere();
        domains = "virsh: error: failed to connect to the hypervisor";
        inspect();
        pass(40);
        domains = listed("www--migratedaway", State.SUSPENDED, Migration.NONE);
        pass(40);
        assertEquals(List.of(), writes);
    }

    @Test
    void aHypervisorThatIsNotListedHasNoAbsentGuests() {
        running =
                atRest(
                        HERE.replace(
                                "<nvpair id='wc'",
                                "<nvpair id='h' name='hypervisor' value='qemu:///session'/><nvpair id='wc'"));
        setInCib("");
        check(DEFINED);
        pass(40);
        assertEquals(List.of(), writes);
    }

    @Test
    void aRunningGuestCostsAListingEveryHalfMinute() {
        runHere();
        listings = 0;
        for (int i = 0; i < 120; i++) inspect("web");
        assertEquals(4, listings);
        assertEquals(List.of(), writes);
    }

    private void runHere() {
        running = atRest(HERE);
        setInCib("");
        domains = listed(State.RUNNING);
        check(DEFINED);
        inspect("web");
        pass(25);
    }

    private void inspect(String... found) {
        reporter.inspected(List.of(found), List.of(), now);
        pass(1);
    }

    private String atRest(String configuration) {
        return CibWriter.write(
                new Snapshot(parse(configuration), now, _ -> Policy.CONTINUITY)
                        .atRest()
                        .document());
    }

    private void reportStray() {
        check(DEFINED);
        domains = listed(State.RUNNING);
        pass(4);
        assertTrue(inCib.matches("web running \\d+ www"), inCib);
    }

    private static String listed(State state) {
        return listed("www", state, Migration.NONE);
    }

    private static String listed(String name, State state, Migration migration) {
        return new ListedDomain(name, state, Optional.empty(), OptionalInt.empty(), migration)
                        .format()
                + "\nok";
    }

    private FactReporter start() {
        return new FactReporter(
                KVM2,
                new PacemakerTools((_, command) -> run(command)),
                _ -> {
                    listings++;
                    now = now.plusSeconds(secondsToList);
                    return domains;
                },
                this::snapshot,
                this,
                _ -> {});
    }

    private Programs.Result run(List<String> command) {
        writes.add(command.getLast());
        String before = inAttrd;
        if (command.contains("--update")) inAttrd = command.getLast();
        if (command.contains("--delete")) inAttrd = "";
        if (command.contains("--refresh") || !inAttrd.equals(before)) setInCib(inAttrd);
        return new Programs.Result(0, "", "");
    }

    private void setInCib(String value) {
        inCib = value;
        document = parse(running.replace("FACTS", value));
    }

    private void check(PrecheckResult result) {
        reporter.checked(
                snapshot(),
                DefectFinder.Vm.all(snapshot(), KVM2),
                Map.of(KVM1, List.of(DEFINED), KVM2, List.of(result)));
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now = now.plusSeconds(1);
            reporter.update();
        }
    }

    private Snapshot snapshot() {
        return new Snapshot(document, now, _ -> Policy.CONTINUITY);
    }

    private static Element parse(String text) {
        return ((XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(new StringReader(text), "a test"))
                .root();
    }

    @Override
    public void failed(String problem, String advice) {
        failures.add(problem);
    }

    @Override
    public void succeeded() {}
}
