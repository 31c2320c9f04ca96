package io.systole.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.model.Policy;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.Scheduler;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A new DC has rewritten the history while a monitor that had timed out was being repeated, so that the VM seems to have no monitor. The
/// entries are from Pacemaker 3.0.0.
class RepeatedMonitorElectionTest {
    private static final Instant FAILURE = Instant.ofEpochSecond(1799073618);
    private static final String CIB =
            """
            <cib validate-with='pacemaker-3.9' crm_feature_set='3.20.0' have-quorum='1' dc-uuid='1'><configuration>
              <crm_config><cluster_property_set id='o'><nvpair id='f' name='stonith-enabled' value='false'/></cluster_property_set></crm_config>
              <nodes><node id='1' uname='n1'/></nodes>
              <resources><primitive id='vm' class='ocf' provider='heartbeat' type='VirtualDomain'>
                <meta_attributes id='meta'><nvpair id='live' name='allow-migrate' value='true'/></meta_attributes>
                <operations><op id='m' name='monitor' interval='5s' timeout='15s'/></operations>
              </primitive></resources><constraints/>
            </configuration><status>
              <node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member' expected='member'><lrm id='1'><lrm_resources>
                <lrm_resource id='vm' class='ocf' provider='heartbeat' type='VirtualDomain'>
                  <lrm_rsc_op id='vm_last_0' operation_key='vm_monitor_0' operation='monitor' crm-debug-origin='build_active_RAs'
                    transition-key='3:8:0:dc' transition-magic='0:0;3:8:0:dc' call-id='25' rc-code='0' op-status='0' interval='0' last-rc-change='1799073577'/>
                  <lrm_rsc_op id='vm_last_failure_0' operation_key='vm_monitor_5000' operation='monitor' crm-debug-origin='build_active_RAs'
                    transition-key='12000010:12:0:dc' transition-magic='2:1;12000010:12:0:dc' call-id='29' rc-code='1' op-status='2' interval='5000'
                    last-rc-change='1799073618'/>
                </lrm_resource>
              </lrm_resources></lrm></node_state>
            </status></cib>
            """;

    private static Schedule planAfter(int seconds) {
        var cib = ((ReadResult.Read) CibReader.read(CIB, "cib.xml")).cib();
        return Scheduler.schedule(cib, FAILURE.plusSeconds(seconds), Policy.CONTINUITY);
    }

    @Test
    void noProbeIsQueuedBehindTheMonitor() {
        Schedule plan = planAfter(5);
        assertFalse(plan.graph().hasWork());
        assertEquals(Optional.of(FAILURE.plusSeconds(40)), plan.nextRetry());
    }

    @Test
    void theVmIsProbedIfNoResultComes() {
        assertTrue(planAfter(40).graph().hasWork());
    }
}
