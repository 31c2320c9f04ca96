package io.systole.schedulerd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Whether `exchange.sh` begins an exchange on the DC. Pacemaker's tools read a file, and the script ends at its first
/// change of the cluster.
class ExchangeOnDcTest {
    private static final Path EXCHANGE =
            Path.of(
                    System.getProperty("systole.home", "../.."),
                    "app/schedulerd/src/main/scheduler/exchange.sh");
    private static final String SCRIPT =
            """
            set -eu
            PATH=$PATH:/usr/sbin
            command -v cibadmin crm_attribute >/dev/null || exit 69
            . "$0"
            fail() { echo "$2"; exit "$1"; }
            put() { echo "The program is in place."; }
            set_option() { exit 0; }
            here=xen1
            exchange_on_dc put
            """;

    private static String document(String haveWatchdog, String resources) {
        return """
        <cib validate-with="pacemaker-3.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
        <crm_config><cluster_property_set id="cib-bootstrap-options">
          <nvpair id="watchdog" name="have-watchdog" value="%s"/></cluster_property_set></crm_config>
        <nodes/><resources>%s</resources><constraints/></configuration><status/></cib>
        """
                .formatted(haveWatchdog, resources);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            textBlock =
                    """
                    0,  false, ""
                    10, true,  ""
                    10, true,  <primitive id='f' class='stonith' type='fence_ipmilan'/>
                    0,  true,  <primitive id='f' class='stonith' type='fence_sbd'/>
                    0,  true,  <primitive id='f' class='stonith' type='external/sbd'/>
                    10, true,  <template id='t' class='stonith' type='fence_sbd'/>
                    0,  true,  <template id='t' class='stonith' type='fence_sbd'/><primitive id='f' template='t'/>
                    """)
    void itIsPostponedIfSbdHasNoDisk(
            int exitCode, String haveWatchdog, String resources, @TempDir Path directory)
            throws Exception {
        Path cib =
                Files.writeString(directory.resolve("cib.xml"), document(haveWatchdog, resources));
        var builder =
                new ProcessBuilder("sh", "-c", SCRIPT, EXCHANGE.toString())
                        .redirectErrorStream(true);
        builder.environment().put("CIB_file", cib.toString());
        Process shell = builder.start();
        String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
        assumeTrue(
                shell.waitFor() != 69,
                "Pacemaker's tools are missing: apt install pacemaker-cli-utils");
        assertEquals(exitCode, shell.exitValue(), output);
        assertTrue(
                exitCode == 0
                        || output.startsWith(
                                "The program is in place.\nThis host is the DC, and SBD"),
                output);
    }
}
