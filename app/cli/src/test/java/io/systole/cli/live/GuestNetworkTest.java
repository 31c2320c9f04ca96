package io.systole.cli.live;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.workflow.FailedCheckNotes;
import io.systole.model.NodeName;
import io.systole.simulated.SimulatedNetwork.Port;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Six VMs run on n1 and prefer it. Each test ends with no VM ever stopped.
@Tag("ci")
class GuestNetworkTest extends SimulatedCommands {
    private static final NodeName N1 = new NodeName("n1");
    private static final NodeName N2 = new NodeName("n2");
    private static final NodeName N3 = new NodeName("n3");
    private static final List<String> VMS = List.of("db", "web", "mail", "wiki", "files", "shop");

    private static final String VM =
            """
            <primitive id='%1$s' class='ocf' provider='heartbeat' type='VirtualDomain'>
              <instance_attributes id='i%1$s'><nvpair id='c%1$s' name='config' value='/vms/%1$s'/></instance_attributes>
              <meta_attributes id='m%1$s'><nvpair id='a%1$s' name='allow-migrate' value='true'/><nvpair id='r%1$s' name='resource-stickiness' value='100'/></meta_attributes>
              <operations><op id='o%1$s' name='monitor' interval='10s'/></operations>
            </primitive>
            """;

    /// The VMs that a client has failed to reach at any time.
    private final Set<String> cutOff = new TreeSet<>();

    private void start(int hosts, boolean isChecked, String preference) {
        String text =
                """
                <cib validate-with='pacemaker-3.9' crm_feature_set='3.19.0'><configuration><crm_config/><nodes>%s</nodes>
                  <resources><primitive id='fence' class='stonith' type='fence_xvm'/>%s</resources><constraints>%s</constraints>
                </configuration></cib>
                """
                        .formatted(
                                IntStream.rangeClosed(1, hosts)
                                        .mapToObj("<node id='%1$d' uname='n%1$d'/>"::formatted)
                                        .collect(joining()),
                                VMS.stream().map(VM::formatted).collect(joining()),
                                VMS.stream()
                                        .map(it ->
                                                "<rsc_location id='l%1$s' rsc='%1$s' node='n1' score='%2$s'/>"
                                                        .formatted(it, preference))
                                        .collect(joining()));
        cluster = started(_ -> ((ReadResult.Read) CibReader.read(text, "cib.xml")).cib().root());
        if (isChecked)
            VMS.forEach(it -> expect(0, "check %s http://%1$s/ --restart".formatted(it)));
        cluster.network().set(N1, Port.UP);
        pass(30);
        cluster.watch(_ -> cutOff.addAll(unreachable()));
    }

    private void start(int hosts, boolean isChecked) {
        start(hosts, isChecked, "50");
    }

    private List<String> unreachable() {
        return VMS.stream().filter(it -> !cluster.network().isReachable(it)).toList();
    }

    private int migrations() {
        return VMS.stream()
                .mapToInt(it -> cluster.running().counters(it, cluster.now()).migrations())
                .sum();
    }

    private void assertAllOn(NodeName host) {
        VMS.forEach(it -> assertEquals(Optional.of(host), host(it), it));
    }

    private void meta(String vm, String name, String value) {
        cluster.change(
                cluster.document(), ResourceSettings.with(cluster.document(), vm, name, value));
    }

    @AfterEach
    void nothingHasStopped() {
        assertNothingStopped();
    }

    @ParameterizedTest
    @CsvSource({
        "NO_CARRIER, its bridge br0 has no uplink there",
        "SILENT, test frames on its bridge br0 get no answer there"
    })
    void theOnlyTargetIsRefusedAtOnceAndUntilItsRepair(Port fault, String message) {
        start(2, /* isChecked= */ false);
        cluster.network().set(N2, fault);
        expect(12, "drain n1", "db can't migrate to n2: " + message);
        pass(120);
        expect(0, "status", "At risk: ", "would be cut off on n2");
        expect(0, "why-not db n2", message);
        assertEquals(0, migrations());
        cluster.network().set(N2, Port.UP);
        expect(0, "drain n1", "n1 is empty");
    }

    @ParameterizedTest
    @CsvSource({"2, NO_CARRIER", "2, SILENT", "3, NO_CARRIER", "3, SILENT"})
    void aHostThatBootsWithoutTheNetworkIsNotRefilled(int hosts, Port fault) {
        start(hosts, /* isChecked= */ false, "500");
        type("drain n1");
        cluster.network().set(N1, fault);
        cluster.checks().restartDaemon(N1);
        expect(0, "undrain n1", "bridge br0");
        pass(300);
        assertEquals(Set.of(), cutOff);
    }

    @ParameterizedTest
    @CsvSource({"NO_CARRIER", "SILENT"})
    void aDrainAndARecoveryTakeTheOtherHost(Port fault) {
        start(3, /* isChecked= */ true);
        cluster.network().set(N2, fault);
        expect(0, "drain n1");
        assertAllOn(N3);
        expect(0, "undrain n1");
        cluster.membership().breakDown(N1);
        pass(200);
        assertAllOn(N3);
        assertEquals(Set.of(), cutOff);
    }

    @Test
    void aSuspectedHostIsStillTheLastChoiceOfARecovery() {
        start(2, /* isChecked= */ false);
        cluster.network().set(N2, Port.NO_CARRIER);
        pass(30);
        cluster.membership().breakDown(N1);
        pass(90);
        assertAllOn(N2);
    }

    @Test
    void aShutdownDoesNotWaitForTheNetwork() {
        start(2, /* isChecked= */ true);
        cluster.network().set(N2, Port.NO_CARRIER);
        pass(30);
        cluster.membership().shutDown(N1);
        pass(130);
        assertAllOn(N2);
    }

    @Test
    void aDaemonThatStandsStillOrAnOptionCausesNoRefusal() {
        start(2, /* isChecked= */ false);
        cluster.checks().hangDaemon(N1, Duration.ofSeconds(60));
        pass(50);
        expect(10, "drain n1 --plan");
        pass(20);
        cluster.network().set(N2, Port.SILENT);
        expect(12, "drain n1 --plan");
        cluster.change(
                cluster.document(),
                CibValues.withOption(cluster.document(), "network-test", "false"));
        expect(10, "drain n1 --plan");
    }

    @Test
    void aNetworkThatNeverCarriedTestFramesOnlyCausesAWarning() {
        start(2, /* isChecked= */ false);
        cluster.network().set(N2, Port.SILENT);
        List.of(N1, N2).forEach(cluster.checks()::restartDaemon);
        pass(60);
        expect(10, "drain n1 --plan", "may be routed or filtered");
    }

    @ParameterizedTest
    @ValueSource(strings = {"drain n1", "maintenance run n1 --yes --work false", "migrate db n2"})
    void whatAMigrationCutsOffComesBack(String command) {
        start(2, /* isChecked= */ true);
        cluster.network().set(N2, Port.HOST_ONLY);
        assertNotEquals(0, type(command));
        assertReported("The migration to n2 has cut off");
        assertFalse(out.contains("is empty"), out);
        pass(900);
        assertAllOn(N1);
        assertTrue(cutOff.size() <= 2, cutOff::toString);
        assertEquals(2 * cutOff.size(), migrations());
        expect(0, "status", "At risk: the migration to n2 has cut off");
        expect(12, "migrate shop n2", "failed on its arrival there");
        cluster.network().set(N2, Port.UP);
        cutOff.forEach(it -> expect(0, "cleanup " + it));
        pass(20);
        expect(0, "migrate shop n2");
    }

    /// n2 is the witness of the VMs that migrate first, and n3 takes over only after some seconds.
    @ParameterizedTest
    @ValueSource(ints = {0, 4, 8})
    void noMoreAreCutOffJustAfterTheirWitnessHasLeft(int seconds) {
        start(3, /* isChecked= */ true);
        List.of("web", "mail").forEach(it -> meta(it, "priority", "10"));
        pass(10);
        cluster.network().set(N3, Port.HOST_ONLY);
        cluster.membership().shutDown(N2);
        pass(seconds);
        expect(12, "drain n1", "has cut off");
        assertEquals(Set.of("web", "mail"), cutOff);
    }

    @Test
    void withAThirdHostItMovesOnAndTheDrainEnds() {
        start(3, /* isChecked= */ true);
        cluster.network().set(N2, Port.HOST_ONLY);
        expect(14, "drain n1", "n1 is empty", "The migration to n2 has cut off");
        assertTrue(out.indexOf("migrates from n2") < out.lastIndexOf("migrates from n1"), out);
        assertAllOn(N3);
        assertTrue(cutOff.size() <= 2, cutOff::toString);
    }

    @Test
    void afterASecondTargetAllStopAndComeBack() {
        start(3, /* isChecked= */ true);
        cluster.network().set(N2, Port.HOST_ONLY);
        cluster.network().set(N3, Port.HOST_ONLY);
        expect(12, "drain n1", "so no further VM migrates.");
        pass(600);
        assertAllOn(N1);
        assertTrue(cutOff.size() <= 3, cutOff::toString);
    }

    @Test
    void theStandbyOfAnotherToolStaysAndForceGoesOn() {
        start(2, /* isChecked= */ true);
        cluster.network().set(N2, Port.HOST_ONLY);
        cluster.change(
                cluster.document(),
                CibValues.withAttribute(cluster.document(), N1, "standby", "on"));
        pass(600);
        assertTrue(Drain.isOn(cluster.document(), N1));
        assertEquals(2, unreachable().size());
        expect(14, "drain n1 --force");
        pass(300);
        assertAllOn(N2);
    }

    @Test
    void aServiceThatDiesSoonAfterItsArrivalFailsTheDrain() {
        start(2, /* isChecked= */ true);
        type("migrate db n2 --no-wait");
        while (!host("db").equals(Optional.of(N2))) pass(1);
        pass(6);
        cluster.services().panic("db");
        pass(30);
        expect(12, "drain n1", "the service of db failed on its arrival there");
    }

    @Test
    void aWatchWithoutAVerdictIsNoPass() {
        start(2, /* isChecked= */ true);
        cluster.network().set(N2, Port.HOST_ONLY);
        cluster.checks().hangDaemon(N2, Duration.ofMinutes(10));
        expect(14, "migrate db n2", "systoled on n2 has given no verdict");
    }

    @Test
    void aVmWithoutACheckIsWatchedByItsGuestAgent() {
        start(2, /* isChecked= */ false);
        cluster.services().killInMigration("db");
        cluster.services().kill("web");
        expect(0, "migrate web n2");
        expect(14, "migrate db n2", "its guest agent no longer answers");
        cluster.services().repair("db");
        pass(20);
        expect(10, "drain n1 --plan");
    }

    @Test
    void aTargetThatNoLongerReachesTheServiceIsRefused() {
        start(2, /* isChecked= */ true);
        cluster.checks().cut(N2, "db", Duration.ofHours(1));
        pass(90);
        expect(12, "migrate db n2", "its service is no longer reached there");
    }

    @Test
    void aServiceThatOnlyItsOwnHostEverReachedIsNotCutOff() {
        start(2, /* isChecked= */ false);
        cluster.network().set(N1, Port.HOST_ONLY);
        cluster.network().set(N2, Port.HOST_ONLY);
        type("check db http://db/");
        pass(30);
        expect(0, "drain n1");
        pass(120);
        expect(0, "undrain n1");
        pass(120);
        assertEquals(List.of(), FailedCheckNotes.noted(cluster.document()));
    }

    @ParameterizedTest
    @CsvSource({"2, NO_CARRIER, 50", "3, SILENT, 500", "3, NO_CARRIER, INFINITY"})
    void aHostWithAFlappingLinkIsLeftOnce(int hosts, Port fault, String preference) {
        start(hosts, /* isChecked= */ true, preference);
        cluster.network().set(N1, fault);
        pass(20);
        assertTrue(migrations() + cluster.migrations().size() > 0);
        expect(0, "status", "are cut off on n1");
        assertFalse(out.contains("its service is up"), out);
        expect(0, "why shop", "bridge br0");
        pass(120);
        assertEquals(List.of(), unreachable());
        assertEquals(List.of(), FailedCheckNotes.noted(cluster.document()));
        for (Port port : List.of(Port.UP, fault, Port.UP)) {
            cluster.network().set(N1, port);
            pass(200);
        }
        assertEquals(6, migrations());
        expect(0, "why-not db n1", "returns only on request");
        expect(0, "migrate db n1");
    }

    @ParameterizedTest
    @CsvSource({"NO_CARRIER", "SILENT"})
    void nothingMovesForABlipOrWhenAllHostsLoseTheNetwork(Port fault) {
        start(3, /* isChecked= */ true);
        cluster.network().set(N1, fault);
        pass(8);
        cluster.network().set(N1, Port.UP);
        pass(60);
        for (NodeName it : List.of(N1, N2, N3)) {
            cluster.network().set(it, fault);
            pass(3);
        }
        pass(300);
        for (NodeName it : List.of(N3, N2, N1)) {
            cluster.network().set(it, Port.UP);
            pass(3);
        }
        pass(300);
        assertEquals(0, migrations());
    }

    @Test
    void whatCannotOrShouldNotLeaveLiveStays() {
        start(2, /* isChecked= */ false);
        meta("db", "on-network-loss", "ignore");
        type("pin web n1");
        meta("mail", "allow-migrate", "false");
        meta("mail", "on-drain", "relocate");
        cluster.change(
                cluster.document(),
                CibValues.changingSection(
                        cluster.document(),
                        "constraints",
                        it ->
                                it.adding(
                                        Element.of(
                                                "rsc_colocation",
                                                "id",
                                                "c",
                                                "rsc",
                                                "mail",
                                                "with-rsc",
                                                "wiki",
                                                "score",
                                                "INFINITY"))));
        meta("mail", "on-preference", "relocate");
        cluster.network().set(N1, Port.NO_CARRIER);
        pass(300);
        assertEquals(List.of("db", "web", "mail", "wiki"), unreachable());
    }

    @Test
    void aHostThatJoinsWithoutTheNetworkSaysSoAtOnce() {
        start(2, /* isChecked= */ false);
        cluster.network().set(N2, Port.SILENT);
        pass(30);
        cluster.checks().restartDaemon(N2);
        pass(4);
        expect(0, "why-not db n2", "test frames");
    }

    @Test
    void aRunningMigrationIsAbortedWhenItsTargetLosesTheNetwork() {
        start(2, /* isChecked= */ false);
        type("drain n1 --no-wait");
        pass(2);
        cluster.network().set(N2, Port.NO_CARRIER);
        pass(120);
        assertEquals(0, migrations());
    }

    /// With two hosts, silence counts only against the one on which the VM does not run.
    @Test
    void aVmThatHasJustLeftDoesNotReturnThroughTheSilence() {
        start(2, /* isChecked= */ false, "500");
        cluster.network().set(N1, Port.SILENT);
        pass(30);
        type("drain n1 --force --no-wait");
        while (migrations() < VMS.size()) pass(1);
        cluster.change(cluster.document(), Drain.end(cluster.document(), N1, cluster.now()));
        pass(300);
        assertAllOn(N2);
        assertEquals(VMS.size(), migrations());
    }
}
