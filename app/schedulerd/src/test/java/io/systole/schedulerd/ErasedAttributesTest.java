package io.systole.schedulerd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import java.io.StringReader;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ErasedAttributesTest {
    private final ErasedAttributes erasures = new ErasedAttributes();

    @Test
    void aHostWithoutItsAttributesIsAwaitedForTenSecondsEachTime() {
        Element erased = document("2.1.5", "online", "fail-count-web");
        assertEquals("xen1", awaited(erased, 0));
        assertEquals("xen1", awaited(erased, 9));
        assertEquals("", awaited(erased, 10));
        assertEquals("", awaited(document("2.1.5", "online", "#feature-set"), 11));
        assertEquals("xen1", awaited(erased, 12));
    }

    @Test
    void aLostHostIsNotAwaited() {
        assertEquals("", awaited(document("2.1.5", "offline", "fail-count-web"), 0));
    }

    @Test
    void nothingIsAwaitedThatAnOlderPacemakerNeverWrites() {
        assertEquals("", awaited(document("2.1.2", "online", "pingd"), 0));
    }

    private String awaited(Element document, int second) {
        return erasures.awaited(document, Instant.ofEpochSecond(second)).orElse("");
    }

    private static Element document(String release, String controller, String attribute) {
        String xml =
                """
                <cib><configuration>
                  <crm_config><cluster_property_set id="o"><nvpair id="v" name="dc-version" value="%s"/></cluster_property_set></crm_config>
                  <nodes><node id="1" uname="xen1"/></nodes>
                </configuration><status>
                  <node_state id="1" uname="xen1" in_ccm="true" crmd="%s" join="member" expected="member"><transient_attributes id="1">
                    <instance_attributes id="s"><nvpair id="a" name="%s" value="1"/></instance_attributes>
                  </transient_attributes></node_state>
                </status></cib>
                """
                        .formatted(release, controller, attribute);
        return ((XmlTreeReader.Parsed.Tree)
                        XmlTreeReader.parseWithComments(new StringReader(xml), "test"))
                .root();
    }
}
