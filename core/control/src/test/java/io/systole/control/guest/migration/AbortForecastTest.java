package io.systole.control.guest.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// `web` migrates from n1 to n2.
class AbortForecastTest {
    private static final String START =
            """
            <lrm_rsc_op id='web_last_0' operation='start' op-status='0' rc-code='0' call-id='1' interval='0'
              transition-key='1:1:0:abc' last-rc-change='1' op-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8'/>
            """;

    /// Its digest is not that of the configuration, because the scheduler has added `--auto-converge`.
    private static final String DEPARTURE =
            """
            <lrm_rsc_op id='web_migrate_to_0' operation='migrate_to' op-status='-1' rc-code='193' call-id='-1' interval='0'
              transition-key='1000007:3:0:abc' last-rc-change='9' op-digest='0123' migrate_source='n1' migrate_target='n2'/>
            """;

    @Test
    void aMigratingVmIsAtRestOnItsSource() {
        assertAtRest(new AbortForecast(cib(START + DEPARTURE)));
    }

    @Test
    void alsoIfTheDepartureIsItsOnlyEntry() {
        assertAtRest(new AbortForecast(cib(DEPARTURE.replace("web_migrate_to_0", "web_last_0"))));
    }

    @Test
    void alsoAfterACleanUp() {
        var forecast = new AbortForecast(cib(START + DEPARTURE));
        forecast.changed(cib(""));
        assertAtRest(forecast);
    }

    private static void assertAtRest(AbortForecast forecast) {
        var cluster =
                new Snapshot(
                        forecast.document(), Instant.ofEpochSecond(20), _ -> Policy.CONTINUITY);
        assertEquals(Set.of("web"), forecast.migrating());
        assertEquals(List.of("web"), cluster.observe().runningOn(new NodeName("n1")));
        assertEquals(List.of(), cluster.schedule().explanation().summary().changes());
    }

    private static Element cib(String entries) {
        String history =
                "<lrm_resource id='web' class='ocf' provider='heartbeat' type='VirtualDomain'>%s</lrm_resource>"
                        .formatted(entries);
        String text =
                """
                <cib validate-with='pacemaker-3.9' crm_feature_set='3.19.0' have-quorum='1' dc-uuid='1'><configuration>
                <crm_config><cluster_property_set id='o'><nvpair id='f' name='stonith-enabled' value='false'/></cluster_property_set></crm_config>
                <nodes><node id='1' uname='n1'/><node id='2' uname='n2'/></nodes>
                <resources><primitive id='web' class='ocf' provider='heartbeat' type='VirtualDomain'>
                <meta_attributes id='m'><nvpair id='a' name='allow-migrate' value='true'/></meta_attributes></primitive></resources>
                <constraints/></configuration><status>
                <node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member' expected='member'>
                <lrm id='1'><lrm_resources>%s</lrm_resources></lrm></node_state>
                <node_state id='2' uname='n2' in_ccm='true' crmd='online' join='member' expected='member'/></status></cib>
                """
                        .formatted(entries.isEmpty() ? "" : history);
        return ((ReadResult.Read) CibReader.read(text, "cib.xml")).cib().root();
    }
}
