package io.systole.schedulerd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.model.Policy;
import io.systole.scheduler.LiveScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class ClearanceWaitTest {
    /// n2 has been fenced, and n1 has examined nothing.
    private static final String CIB =
            """
            <cib have-quorum='1' dc-uuid='1' validate-with='pacemaker-3.9' crm_feature_set='3.19.0'><configuration>
              <crm_config><cluster_property_set id='o'><nvpair id='f' name='stonith-enabled' value='false'/></cluster_property_set></crm_config>
              <nodes><node id='1' uname='n1'/><node id='2' uname='n2'/></nodes>
              <resources><primitive id='db' class='ocf' provider='heartbeat' type='VirtualDomain'/></resources><constraints/>
            </configuration><status>
              <node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member' expected='member'>
                <transient_attributes id='1'><instance_attributes id='s'><nvpair id='i' name='#systole-images' value='none'/></instance_attributes></transient_attributes>
                <lrm id='1'><lrm_resources><lrm_resource id='db' class='ocf' provider='heartbeat' type='VirtualDomain'>
                  <lrm_rsc_op id='db_last_0' operation='monitor' interval='0' call-id='1' rc-code='7' op-status='0' transition-key='1:1:7:x'/>
                </lrm_resource></lrm_resources></lrm>
              </node_state>
              <node_state id='2' uname='n2' in_ccm='false' crmd='offline' join='down' expected='down'/>
            </status></cib>
            """;

    private static final Instant NOW = Instant.parse("2027-01-01T12:00:00Z");

    private final Element document =
            ((ReadResult.Read) CibReader.read(CIB, "the test")).cib().root();

    private static LiveScheduler.Decision decide(Element document) {
        return LiveScheduler.decide(
                CibReader.fromTree(document), NOW, Policy.CONTINUITY, 1, "3.19.0");
    }

    @Nested
    class InTheDaemon extends RunningDaemon {
        /// Nothing else changes while `systoled` hangs, so only the graph's time makes the controller ask again.
        @Test
        void theControllerIsToldToAskAgainAtTheLimit() throws Exception {
            try (var controller = start()) {
                Element waiting = controller.ask(document);
                long latest = Instant.now().plus(ClearanceWait.LIMIT).getEpochSecond() + 1;
                assertEquals(List.of(), operations(waiting));
                long recheck = Long.parseLong(graph(waiting).attribute("recheck-by", "0"));
                assertTrue(0 < recheck && recheck <= latest, "recheck-by is " + recheck);

                skipped = Duration.between(Instant.now(), Instant.ofEpochSecond(recheck));
                assertEquals(List.of("db_start_0"), operations(controller.ask(document)));
            }
        }
    }

    @Test
    void aHostThatNeverAnswersDelaysAStartOnlyForTheLimit() {
        var wait = new ClearanceWait();
        var waiting = decide(document);
        Instant end = NOW.plus(ClearanceWait.LIMIT);
        assertFalse(waiting.graph().hasWork());
        assertFalse(wait.isOver(waiting, NOW));
        assertEquals(Optional.of(end), wait.end(NOW));
        assertFalse(wait.isOver(waiting, end.minusSeconds(1)));
        assertTrue(wait.isOver(waiting, end));

        var starting = decide(ClearanceWait.withoutClearances(document));
        assertTrue(starting.graph().hasWork());
        assertFalse(wait.isOver(starting, end));
        assertFalse(wait.isOver(waiting, end), "the next wait has a limit of its own");
    }
}
