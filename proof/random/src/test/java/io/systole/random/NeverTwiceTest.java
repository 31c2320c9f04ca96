package io.systole.random;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.simulator.Simulation;
import io.systole.simulator.SimulationReport;
import io.systole.simulator.SimulationRequest;
import io.systole.simulator.SimulationRequest.Depth;
import io.systole.transition.Step;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Which history entries show that a resource runs.
class NeverTwiceTest {
    private static SimulationReport report(String history) {
        return report("", history);
    }

    private static SimulationReport report(String onTheOther, String history) {
        return simulate(
                """
                <cib validate-with="pacemaker-3.9" have-quorum="true">
                  <configuration>
                    <nodes><node id="1" uname="xen1"/><node id="2" uname="xen2"/></nodes>
                    <resources>
                      <primitive id="fence" class="stonith" type="fence_xvm"/>
                      <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
                    </resources>
                    <constraints>
                      <rsc_location id="home" rsc="web" node="xen1" score="INFINITY"/>
                    </constraints>
                  </configuration>
                  <status>
                    <node_state id="1" uname="xen1" in_ccm="true" crmd="online" join="member" expected="member">
                      <lrm id="1"><lrm_resources>
                        <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">%s</lrm_resource>
                      </lrm_resources></lrm>
                    </node_state>
                    <node_state id="2" uname="xen2" in_ccm="true" crmd="online" join="member" expected="member">
                      <lrm id="2"><lrm_resources>
                        <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">%s</lrm_resource>
                      </lrm_resources></lrm>
                    </node_state>
                  </status>
                </cib>
                """
                        .formatted(onTheOther, history));
    }

    private static SimulationReport simulate(String document) {
        return Simulation.run(
                new SimulationRequest(
                        Documents.read(document).orElseThrow(),
                        Depth.PLAN,
                        new SimulationRequest.EffectiveTime.OfDocument(),
                        List.of(),
                        List.of(),
                        Policy.PACEMAKER,
                        Instant.parse("2026-01-01T12:00:00Z")));
    }

    private static Optional<String> breach(String history) {
        return new NeverTwice(report(history)).firstBreach();
    }

    @Test
    void aResourceThatMovesIsStoppedFirst() {
        String running =
                "<lrm_rsc_op id='web_last_0' operation='start' interval='0' rc-code='0' op-status='0' call-id='1'/>";
        assertEquals(Optional.empty(), breach(running));
    }

    /// The start waits for a probe.
    @Test
    void aPendingMonitorDoesNotShowThatAResourceRuns() {
        String begun =
                "<lrm_rsc_op id='web_monitor_5000' operation='monitor' interval='5000' rc-code='1' op-status='-1' call-id='1'/>";
        assertEquals(Optional.empty(), breach(begun));
    }

    /// The failed migration says that web is still on its source, and the source says that it isn't.
    @Test
    void aResourceThatItsSourceReportsAbsentMayBeStarted() {
        String refused =
                "<lrm_rsc_op id='web_last_0' operation='migrate_from' interval='0' rc-code='1' op-status='4' call-id='1'"
                        + " migrate_source='xen2' migrate_target='xen1'/>"
                        + "<lrm_rsc_op id='web_monitor_0' operation='monitor' interval='0' rc-code='7' op-status='0' call-id='2'/>";
        String absent =
                "<lrm_rsc_op id='web_last_0' operation='monitor' interval='0' rc-code='7' op-status='0' call-id='1'/>";
        String impossible =
                "<lrm_rsc_op id='web_last_0' operation='monitor' interval='0' rc-code='5' op-status='4' call-id='1'/>";
        String stopped =
                "<lrm_rsc_op id='web_last_0' operation='stop' interval='0' rc-code='0' op-status='0' call-id='1'/>";
        for (String answer : List.of(absent, impossible, stopped)) {
            var report = report(refused, answer);
            assertEquals(Optional.empty(), new NeverTwice(report).firstBreach());
        }
    }

    /// The stop requires two storage instances, and there is only ever one: so it never happens.
    @Test
    void aStartThatWaitsForAnImpossibleStopNeverHappens() {
        var report =
                simulate(
                        """
                        <cib validate-with="pacemaker-3.9" have-quorum="true">
                          <configuration>
                            <nodes><node id="1" uname="xen1"/><node id="2" uname="xen2"/></nodes>
                            <resources>
                              <primitive id="fence" class="stonith" type="fence_xvm"/>
                              <group id="site">
                                <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
                              </group>
                              <clone id="storage">
                                <meta_attributes id="storage-meta">
                                  <nvpair id="storage-interleave" name="interleave" value="true"/>
                                  <nvpair id="storage-min" name="clone-min" value="2"/>
                                </meta_attributes>
                                <primitive id="disk" class="ocf" provider="pacemaker" type="Dummy"/>
                              </clone>
                              <clone id="lock">
                                <meta_attributes id="lock-meta">
                                  <nvpair id="lock-max" name="clone-max" value="1"/>
                                </meta_attributes>
                                <primitive id="dlm" class="ocf" provider="pacemaker" type="Dummy"/>
                              </clone>
                            </resources>
                            <constraints>
                              <rsc_order id="lock-first" first="lock" then="storage"/>
                              <rsc_order id="storage-first" first="storage" then="site" then-action="stop"/>
                            </constraints>
                          </configuration>
                          <status>
                            <node_state id="1" uname="xen1" in_ccm="true" crmd="online" join="member" expected="member">
                              <lrm id="1"><lrm_resources>
                                <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
                                  <lrm_rsc_op id="web_last_0" operation="start" interval="0" rc-code="0" op-status="0" call-id="1"/>
                                </lrm_resource>
                              </lrm_resources></lrm>
                            </node_state>
                            <node_state id="2" uname="xen2" in_ccm="true" crmd="online" join="member" expected="member"/>
                          </status>
                        </cib>
                        """);
        var hopeless = report.schedule().orElseThrow().graph().hopeless();
        assertEquals(List.of(Task.STOP), hopeless.stream().map(Step::operation).toList());
        assertEquals(Optional.empty(), new NeverTwice(report).firstBreach());
    }
}
