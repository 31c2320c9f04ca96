package io.systole.pacemaker.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.xml.XmlTreeReader;
import java.io.StringReader;
import org.junit.jupiter.api.Test;

/// kvm2 has just joined, and has counted more updates than the DC, kvm1.
class PatchVersionTest {
    private static final Element JOINED =
            XmlTreeReader.parse(
                            new StringReader(
                                    """
                                    <cib admin_epoch='0' epoch='74' num_updates='53' dc-uuid='1'>
                                      <configuration><nodes><node id='1' uname='kvm1'/><node id='2' uname='kvm2'/></nodes></configuration>
                                      <status><node_state id='1' uname='kvm1' in_ccm='true' crmd='online' join='member'/></status>
                                    </cib>
                                    """),
                            "")
                    .tree()
                    .orElseThrow();

    @Test
    void aPatchRefersToTheVersionOfTheDc() {
        var tools =
                new PacemakerTools((_, command) ->
                        new Programs.Result(
                                0,
                                "<cib epoch='74' num_updates='%d'/>"
                                        .formatted(
                                                String.join(" ", command).contains("--node kvm1")
                                                        ? 49
                                                        : 53),
                                ""));
        assertEquals(new CibVersion(0, 74, 49), CibVersion.of(tools.rootForPatch(JOINED)));
    }

    @Test
    void aDcThatHasJustBeenLostPreventsNoChange() {
        var tools = new PacemakerTools((_, _) -> new Programs.Result(124, "", "Timer expired"));
        assertEquals(new CibVersion(0, 74, 53), CibVersion.of(tools.rootForPatch(JOINED)));
    }
}
