package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cli.files.CibFiles;
import io.systole.control.cluster.edit.TargetRole;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Three hosts have 64 GB each. With testbed the VMs need 136 GB, so the cluster can no longer lose a host.
@Tag("ci")
class ReserveTest extends SimulatedCommands {
    @Test
    void aStartThatTakesTheReserveNeedsConsent() {
        Path file =
                Path.of(System.getProperty("systole.home", "../.."))
                        .resolve("app/cli/src/test/resources/reported/start-takes-the-reserve.xml");
        Element document =
                CibFiles.read(file.toString(), new PrintWriter(new StringWriter())).cib().root();
        cluster = started(_ -> document);

        assertEquals(11, type("start testbed"), () -> out + err);
        assertReported("New danger: if n1 were lost");
        assertTrue(err.contains("To accept the new danger, add --yes."), err);
        assertTrue(TargetRole.isStopped(cluster.document(), "testbed"));

        assertEquals(0, type("start testbed --yes"), () -> out + err);
        assertFalse(TargetRole.isStopped(cluster.document(), "testbed"));
        type("doctor");
        assertReported("139264 MB of hv_memory are needed, and the hosts have 131072");
        assertFalse(out.contains("systole migrate"), out);
    }
}
