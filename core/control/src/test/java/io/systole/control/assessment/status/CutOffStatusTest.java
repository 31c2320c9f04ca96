package io.systole.control.assessment.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.io.StringReader;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// xen1 is alone, and its CIB has `expected=down` for xen3. Pacemaker writes that for a host that has left or was fenced, but
/// also if xen1 was cut off and has become its own DC.
class CutOffStatusTest {
    private static final Instant NOW = Instant.parse("2026-01-05T09:00:00Z");
    private static final NodeName XEN3 = new NodeName("xen3");

    private boolean hasQuorum;
    private String expectedOfXen2 = "down";
    private boolean hasXen2 = true;
    private boolean isInMaintenance;
    private List<PastFencing> fencings = List.of();

    @Test
    void aHostWithoutAHistoryIsLost() {
        assertLost(xen3(""));
    }

    @Test
    void aHostWhoseVmWasNeverStoppedIsLost() {
        assertLost(xen3(historyEndingWith("start")));
    }

    @Test
    void thatHoldsBeforeTheLossOfTheQuorumIsWritten() {
        hasQuorum = true;
        assertLost(xen3(historyEndingWith("start")));
    }

    /// One of two hosts keeps its quorum.
    @Test
    void thatHoldsForTwoHosts() {
        hasXen2 = false;
        hasQuorum = true;
        assertLost(xen3(historyEndingWith("start")));
    }

    @Test
    void oneOfTwoHostsMayLeaveItsVmRunningInMaintenanceMode() {
        hasXen2 = false;
        hasQuorum = true;
        isInMaintenance = true;
        assertEquals(HostStatus.State.OFF, xen3(historyEndingWith("start")).state());
    }

    @Test
    void anEmptyHostMayHoldTheQuorumWithALostOne() {
        expectedOfXen2 = "member";
        assertLost(xen3(historyEndingWith("stop")));
    }

    @Test
    void aHostThatHasStoppedItsVmHasLeft() {
        assertTrue(xen3(historyEndingWith("stop")).safeToPowerOff());
    }

    @Test
    void aFencedHostIsOff() {
        fencings =
                List.of(
                        new PastFencing(
                                XEN3, FenceAction.OFF, Optional.empty(), NOW, /* worked= */ true));
        assertEquals(HostStatus.State.OFF, xen3("").state());
    }

    private static void assertLost(HostStatus host) {
        assertEquals(HostStatus.State.LOST, host.state());
        assertFalse(host.safeToPowerOff());
    }

    private static String historyEndingWith(String task) {
        return """
        <lrm><lrm_resources><lrm_resource id='vm' class='ocf' provider='heartbeat' type='Xen'>
          <lrm_rsc_op id='vm_last_0' operation='%s' interval='0' call-id='5' transition-key='1:1:0:dc' op-status='0' rc-code='0'/>
        </lrm_resource></lrm_resources></lrm>
        """
                .formatted(task);
    }

    private HostStatus xen3(String history) {
        String stateOfXen2 =
                "<node_state id='2' uname='xen2' in_ccm='false' crmd='offline' join='down' expected='%s'/>"
                        .formatted(expectedOfXen2);
        String text =
                """
                <cib have-quorum='%b' dc-uuid='1'>
                  <configuration>
                    <crm_config>
                      <cluster_property_set id='options'><nvpair id='mode' name='maintenance-mode' value='%b'/></cluster_property_set>
                    </crm_config>
                    <nodes><node id='1' uname='xen1'/>%s<node id='3' uname='xen3'/></nodes>
                    <resources><primitive id='vm' class='ocf' provider='heartbeat' type='Xen'/></resources>
                  </configuration>
                  <status>
                    <node_state id='1' uname='xen1' in_ccm='true' crmd='online' join='member' expected='member'/>
                    %s
                    <node_state id='3' uname='xen3' in_ccm='false' crmd='offline' join='down' expected='down'>%s</node_state>
                  </status>
                </cib>
                """
                        .formatted(
                                hasQuorum,
                                isInMaintenance,
                                hasXen2 ? "<node id='2' uname='xen2'/>" : "",
                                hasXen2 ? stateOfXen2 : "",
                                history);
        Element document =
                ((XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(new StringReader(text), "a test"))
                        .root();
        var snapshot =
                new Snapshot(document, NOW, _ -> Policy.CONTINUITY)
                        .with(new DaemonReports(Optional.empty(), fencings, HostPrechecks.NONE));
        return ClusterStatus.of(snapshot, ClusterView.of(snapshot), Map.of()).hosts().getLast();
    }
}
