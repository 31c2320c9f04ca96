package io.systole.cib.xml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.systole.cib.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImplicitIdsTest {
    private static final String BUNDLE =
            "<bundle id='b'><podman image='i' replicas='2'/><network ip-range-start='10.0.0.1'/>"
                    + "<primitive id='inside'/></bundle>";

    @Test
    void aGuestNodeMayNotHaveTheIdOfAResource() {
        assertEquals(
                List.of(
                        "3: the id 'inner' is used twice: by primitive 'inner', and by the guest node of 'vm' in line 2"),
                refusals(guest("vm", "inner"), primitive("inner")));
        assertEquals(1, refusals(guest("vm", "vm")).size());
        assertEquals(1, refusals("<group id='g'>" + guest("vm", "g") + "</group>").size());
        assertEquals(
                1,
                refusals("<clone id='c'>" + primitive("p") + "</clone>", guest("vm", "p")).size());
    }

    @Test
    void onlyItsOwnSavedConnectionMayHaveTheIdOfAGuestNode() {
        String saved =
                "<primitive id='inner'><meta_attributes><nvpair name='internal_rsc' value='true'/>"
                        + "<nvpair name='container' value='vm'/></meta_attributes></primitive>";
        assertInstanceOf(ReadResult.Read.class, read(guest("vm", "inner"), saved));
        assertEquals(1, refusals(guest("other", "inner"), saved).size());
    }

    @Test
    void twoVmsMayNotHaveTheSameGuestNode() {
        assertEquals(1, refusals(guest("vm1", "inner"), guest("vm2", "inner")).size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"b-podman-1", "b-1", "b-clone", "b-ip-10.0.0.2"})
    void thePartsOfABundleHaveTheirIdsToThemselves(String id) {
        assertEquals(1, refusals(BUNDLE, primitive(id)).size());
        assertEquals(1, refusals(guest("vm", id), BUNDLE).size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"b-podman-2", "b-docker-0", "b-2", "b-master", "b-ip-10.0.0.3"})
    void similarIdsAreFree(String id) {
        assertInstanceOf(ReadResult.Read.class, read(BUNDLE, primitive(id)));
    }

    @Test
    void aBundleGivesItsConnectionAnotherIdIfAnEarlierResourceHasIt() {
        assertInstanceOf(ReadResult.Read.class, read(primitive("b-0"), BUNDLE));
    }

    private static String primitive(String id) {
        return "<primitive id='" + id + "'/>";
    }

    private static String guest(String id, String node) {
        return "<primitive id='%s'><meta_attributes><nvpair name='remote-node' value='%s'/></meta_attributes></primitive>"
                .formatted(id, node);
    }

    private static ReadResult read(String... resources) {
        return CibReader.read(
                "<cib validate-with='pacemaker-3.10'><configuration><resources>\n"
                        + String.join("\n", resources)
                        + "</resources></configuration></cib>",
                "cib.xml");
    }

    private static List<String> refusals(String... resources) {
        List<Problem> problems =
                assertInstanceOf(ReadResult.Refused.class, read(resources)).problems();
        return problems.stream().map(it -> it.line() + ": " + it.what()).toList();
    }
}
