package io.systole.cib.xml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import java.io.StringReader;
import org.junit.jupiter.api.Test;

class ChangedCibReaderTest {
    private static Cib cib(String parameters) {
        String text =
                """
                <cib validate-with="pacemaker-3.9"><configuration><crm_config/>
                  <nodes><node id="1" uname="n1"><instance_attributes id="of-n1"/></node></nodes>
                  <resources><primitive id="vm" class="ocf" provider="heartbeat" type="Dummy">%s</primitive></resources>
                  <constraints/>
                </configuration><status/></cib>
                """
                        .formatted(parameters);
        return CibReader.fromTree(
                XmlTreeReader.parse(new StringReader(text), "test").tree().orElseThrow());
    }

    private static Cib adding(Element child, String parent, Cib original) {
        return CibReader.fromTree(
                TreeEdit.each(
                        original.root(),
                        it -> it.id().equals(parent) || it.is(parent),
                        it -> it.adding(child)),
                original);
    }

    @Test
    void aChangeOfANodeOrOfTheStatusIsReadAndTheResourcesAreShared() {
        Cib original = cib("");
        Cib standby = adding(Element.pair("standby", "standby", "on"), "of-n1", original);
        Cib online = adding(Element.of("node_state", "id", "1"), "status", standby);
        assertSame(original.configuration().resources(), online.configuration().resources());
        assertEquals(
                CibReader.fromTree(online.root()).configuration().nodes().toString(),
                online.configuration().nodes().toString());
        assertEquals(1, online.status().nodes().size());
    }

    @Test
    void anyOtherChangeIsRead() {
        Element ban =
                Element.of(
                        "rsc_location",
                        "id",
                        "ban",
                        "rsc",
                        "vm",
                        "node",
                        "n1",
                        "score",
                        "-INFINITY");
        assertEquals(1, adding(ban, "constraints", cib("")).configuration().constraints().size());
    }

    @Test
    void aResourceThatRefersToANodesAttributesIsReadAgain() {
        Cib original = cib("<instance_attributes id-ref='of-n1'/>");
        Cib changed = adding(Element.pair("site", "site", "a"), "of-n1", original);
        assertNotSame(original.configuration().resources(), changed.configuration().resources());
    }
}
