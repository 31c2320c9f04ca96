package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.cli.Output;
import io.systole.control.ClusterReply;
import io.systole.model.NodeName;
import io.systole.simulated.Faults;
import io.systole.simulated.SimulatedCluster;
import java.io.IOException;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;

/// Types commands at a simulated cluster of three hosts: web runs on kvm1, db and the group front on kvm2, mail on kvm3. Each host
/// has a fence device that is banned from it, and db needs the cloned storage.
abstract class TextbookCommands extends SimulatedCommands {
    static final NodeName KVM1 = new NodeName("kvm1");
    static final NodeName KVM2 = new NodeName("kvm2");
    static final NodeName KVM3 = new NodeName("kvm3");

    /// May be changed at any time.
    Faults faults = Faults.NONE;

    @BeforeEach
    void start() throws IOException {
        try (var in = TextbookCommands.class.getResourceAsStream("/textbook.xml")) {
            Element document =
                    ((XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(in, "textbook")).root();
            Faults present = (call, host) -> faults.of(call, host);
            cluster = new SimulatedCluster(document, SimulatedCluster.Setup.usual(1).with(present));
        }
        cluster.powerOn();
        pass(300);
        change(SimulatedCommands::withoutHomes);
    }

    /// Replaces the cluster by one that somebody has reported, with `systoled` on its hosts.
    void startReported(String name) throws IOException {
        try (var in =
                TextbookCommands.class.getResourceAsStream("/reported/%s.xml".formatted(name))) {
            Element document = ((XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(in, name)).root();
            cluster = started(_ -> document);
        }
    }

    void pass(int seconds) {
        cluster.runTo(cluster.now().plusSeconds(seconds));
    }

    void change(UnaryOperator<Element> change) {
        assertEquals(
                ClusterReply.accepted(),
                cluster.change(cluster.document(), change.apply(cluster.document())));
        pass(60);
    }

    void expect(String line, int exitCode, String... parts) {
        assertEquals(exitCode, type(line), () -> out + err);
        for (String part : parts)
            assertTrue(
                    Output.shows(out + err, part),
                    () -> "'" + part + "' should be in:\n" + out + err);
    }

    void assertNotReported(String part) {
        assertFalse(Output.shows(out + err, part), out + err);
    }
}
