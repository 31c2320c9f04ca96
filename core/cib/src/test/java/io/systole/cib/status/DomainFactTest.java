package io.systole.cib.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.status.HostFact.DomainState;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Hosts of different versions must agree on the text of a domain's state, and on its mark.
class DomainFactTest {
    private static final String DOCUMENT =
            """
            <cib validate-with='pacemaker-3.9'><configuration><crm_config/><nodes/><resources/><constraints/></configuration><status>
            <node_state id='1' uname='n1'><lrm id='1'><lrm_resources><lrm_resource id='db' class='ocf' provider='heartbeat' type='Xen'>
              <lrm_rsc_op id='db_last_0' operation='start' transition-magic='0:0;4:1:0:u' call-id='7' last-rc-change='1767600000' crm-debug-origin='do_update_resource'/>
            </lrm_resource></lrm_resources></lrm></node_state>
            <node_state id='2' uname='n2'><lrm id='2'><lrm_resources><lrm_resource id='db' class='ocf' provider='heartbeat' type='Xen'>
              <lrm_rsc_op id='db_last_0' operation='monitor' transition-magic='0:7;5:1:7:u' call-id='3' last-rc-change='1767600001'/>
            </lrm_resource></lrm_resources></lrm></node_state>
            </status></cib>
            """;

    @Test
    void theTextAndTheMarkStayTheSame() {
        var fact = new HostFact.Domain("db", DomainState.INCOMPLETE, "mf3ts6lo8fd1");
        String text = "db domain incomplete mf3ts6lo8fd1";
        assertEquals(List.of(fact), HostFact.parse(text));
        assertEquals(text, HostFact.format(List.of(fact)));
        var read = (ReadResult.Read) CibReader.read(DOCUMENT, "cib.xml");
        assertTrue(fact.isCurrent(new OperationHistories(read.cib().status())));
    }

    @Test
    void anUnknownOrMalformedStateIsSkipped() {
        assertEquals(
                List.of(),
                HostFact.parse("db domain asleep 1|db domain absent|db domain absent 1 2"));
    }
}
