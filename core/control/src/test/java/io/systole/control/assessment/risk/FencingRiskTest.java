package io.systole.control.assessment.risk;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.Policy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What `audit` and `doctor` say first about fencing.
class FencingRiskTest {
    private static String document(String options, String resources) {
        return """
        <cib validate-with="pacemaker-3.9" have-quorum="1">
          <configuration>
            <crm_config><cluster_property_set id="options">%s</cluster_property_set></crm_config>
            <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
            <resources>%s</resources>
          </configuration>
          <status>
            <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
            <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
          </status>
        </cib>
        """
                .formatted(pairs("option", options), resources);
    }

    private static final String RACE = "n1 and n2 may fence each other at once";

    /// @param settings `name=value`, separated by commas
    private static String pairs(String owner, String settings) {
        return Stream.of(settings.split(","))
                .filter(it -> !it.isEmpty())
                .map(it -> it.split("=", 2))
                .map(it ->
                        "<nvpair id='%s-%s' name='%s' value='%s'/>"
                                .formatted(owner, it[0], it[0], it[1]))
                .collect(joining());
    }

    private static String device(String id, String type, String settings) {
        return "<primitive id='%s' class='stonith' type='%s'><instance_attributes id='%1$s-settings'>%3$s</instance_attributes></primitive>"
                .formatted(id, type, pairs(id, settings));
    }

    private static String ipmi(String host, String settings) {
        return device("fence-" + host, "fence_ipmilan", "pcmk_host_list=" + host + "," + settings);
    }

    private static List<Finding> dangers(String options, String resources) {
        var cib = ((ReadResult.Read) CibReader.read(document(options, resources), "cib.xml")).cib();
        return Assessment.of(
                        ClusterView.of(
                                Snapshot.ofSaved(
                                        cib,
                                        Instant.parse("2026-07-01T08:00:00Z"),
                                        Policy.CONTINUITY)))
                .findings()
                .stream()
                .filter(it -> it.severity() == Finding.Severity.DANGER)
                .toList();
    }

    private static void assertDanger(String what, String command, List<Finding> found) {
        assertEquals(1, found.size(), found::toString);
        assertTrue(found.getFirst().what().startsWith(what), found::toString);
        assertTrue(found.getFirst().next().toString().endsWith(command), found.getFirst()::why);
    }

    @Test
    void twoDevicesNeedDifferentDelays() {
        assertDanger(
                RACE,
                "fence-n1 --set-parameter pcmk_delay_base --parameter-value 15s",
                dangers("", ipmi("n1", "") + ipmi("n2", "")));
        assertDanger(
                RACE,
                "pcmk_delay_base --parameter-value 0",
                dangers("", ipmi("n1", "pcmk_delay_base=5") + ipmi("n2", "pcmk_delay_base=5s")));
        assertDanger(RACE, "15s", dangers("", ipmi("n1", "delay=5") + ipmi("n2", "delay=5")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pcmk_delay_base=5s", "pcmk_delay_max=10", "delay=15"})
    void oneDelayIsEnough(String delay) {
        assertEquals(List.of(), dangers("", ipmi("n1", "") + ipmi("n2", delay)));
    }

    @Test
    void aSharedDeviceNeedsARandomDelayOrOneForEachHost() {
        assertDanger(
                RACE,
                "pcmk_delay_max --parameter-value 15s",
                dangers("", device("sbd", "fence_sbd", "")));
        // The maximum includes the base.
        assertDanger(
                RACE,
                "pcmk_delay_max --parameter-value 35s",
                dangers("", device("sbd", "fence_sbd", "pcmk_delay_base=20s")));
        assertDanger(
                RACE,
                "pcmk_delay_max --parameter-value 35s",
                dangers("", device("sbd", "fence_sbd", "pcmk_delay_base=20s,pcmk_delay_max=15s")));
        assertEquals(
                List.of(), dangers("", device("sbd", "fence_sbd", "pcmk_delay_base=n1:0s;n2:10s")));
    }

    @Test
    void storageFencingHasOneWinner() {
        assertEquals(List.of(), dangers("", device("scsi", "fence_scsi", "")));
    }

    @Test
    void aPriorityDelayNeedsPriorities() {
        String devices = ipmi("n1", "") + ipmi("n2", "");
        String vm =
                "<primitive id='db' class='ocf' provider='heartbeat' type='Xen'><meta_attributes id='db-meta'>%s</meta_attributes></primitive>"
                        .formatted(pairs("db", "priority=1"));
        assertDanger(RACE, "15s", dangers("priority-fencing-delay=15s", devices));
        assertEquals(List.of(), dangers("priority-fencing-delay=15s", devices + vm));
    }

    @Test
    void drainsThatWereNotSimulatedAreMentioned() {
        String devices = ipmi("n1", "") + ipmi("n2", "");
        String many =
                IntStream.range(0, 1_000)
                        .mapToObj(
                                "<primitive id='r%d' class='ocf' provider='pacemaker' type='Dummy'/>"
                                        ::formatted)
                        .collect(joining());
        String large = dangers("", devices + many).getFirst().why();
        assertTrue(large.endsWith("the later drain of one other host was not simulated."), large);
        assertFalse(dangers("", devices).getFirst().why().contains("not simulated"));
    }

    @Test
    void aHostWithoutADeviceIsNamed() {
        assertDanger(
                "n2 can't be fenced: no fence device can reach it",
                "",
                dangers("", ipmi("n1", "")));
    }

    @Test
    void aDisabledDeviceIsNamed() {
        String disabled =
                device("sbd", "fence_scsi", "")
                        .replace(
                                "</primitive>",
                                "<meta_attributes id='m'>%s</meta_attributes></primitive>"
                                        .formatted(pairs("m", "target-role=Stopped")));
        assertDanger(
                "n1 and n2 can't be fenced: the fence device sbd is disabled",
                "target-role --parameter-value Started",
                dangers("", disabled));
    }

    @Test
    void fencingIsEnabledOnlyWhenEachHostHasADevice() {
        var half = dangers("stonith-enabled=false", ipmi("n1", ""));
        assertDanger("Fencing is disabled", "", half);
        assertEquals(Optional.empty(), half.getFirst().next().command());
        assertDanger(
                "Fencing is disabled",
                "stonith-enabled --update true",
                dangers("stonith-enabled=false", ipmi("n1", "") + ipmi("n2", "")));
    }
}
