package io.systole.host.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.cib.status.DrbdReport;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The answers have the form that DRBD 8.4 gives in `DrbdOnMachinesIT`. Those with named peers are assumed for DRBD 9.
class DrbdReaderTest {
    private static final String EVENTS =
"""
exists resource name:db role:Primary suspended:no
exists connection name:db peer-node-id:0 conn-name:peer connection:%s role:Unknown
exists device name:db volume:0 minor:0 disk:%s
exists peer-device name:db peer-node-id:0 conn-name:peer volume:0 replication:%s peer-disk:DUnknown resync-suspended:no received:0 sent:8192 out-of-sync:0 pending:0 unacked:0
exists -
""";

    private String configuration =
"""
<config file="/etc/drbd.conf">
<common><section name="handlers">
<option name="fence-peer" value="true && /usr/lib/drbd/crm-fence-peer.sh"/>
</section></common>
<resource name="db"><section name="disk">
<option name="fencing" value="resource-and-stonith"/>
</section></resource>
</config>
""";

    private String kernel =
"""
resource db {
    _this_host {
        volume 0 {
            disk {
                fencing         \tresource-and-stonith;
            }
        }
    }
}
""";

    private String version = "";

    @TempDir private Path root;

    private String read(String events) throws IOException {
        Files.writeString(Files.createDirectories(root.resolve("proc")).resolve("drbd"), version);
        return DrbdReport.format(
                new DrbdReader(
                                (_, command) ->
                                        new Programs.Result(
                                                events.isEmpty()
                                                                || (command.contains("show")
                                                                        && kernel.isEmpty())
                                                        ? 20
                                                        : 0,
                                                command.contains("events2")
                                                        ? events
                                                        : command.contains("show")
                                                                ? kernel
                                                                : configuration,
                                                ""),
                                root)
                        .read(/* isFresh= */ true));
    }

    @ParameterizedTest
    @CsvSource({
        "Connected, UpToDate, Established, current connected",
        "Connected, Inconsistent, PausedSyncT, behind connected",
        "Connected, UpToDate, WFBitMapT, behind connected",
        "Connecting, UpToDate, Off, current connecting",
        "StandAlone, UpToDate, Off, current standalone",
        "Connected, Diskless, Established, failed connected"
    })
    void eachStateIsReported(String connection, String disk, String replication, String expected)
            throws IOException {
        assertEquals(
                "db " + expected + " stonith 0 -",
                read(EVENTS.formatted(connection, disk, replication)));
    }

    @ParameterizedTest
    @CsvSource({
        "fence-peer, split-brain, none",
        "resource-and-stonith, dont-care, none",
        "resource-and-stonith, resource-only, resource",
        "</config>, '', unknown"
    })
    void fencingNeedsAPolicyAndAHandler(String text, String replacement, String expected)
            throws IOException {
        configuration = configuration.replace(text, replacement);
        assertEquals(
                "db current connected " + expected + " 0 -",
                read(EVENTS.formatted("Connected", "UpToDate", "Established")));
    }

    @ParameterizedTest
    @CsvSource({"'', none", "fencing resource-only;, resource"})
    void aFileThatWasNotAppliedIsNoFencing(String inEffect, String expected) throws IOException {
        kernel = kernel.replaceAll("fencing.*", inEffect);
        assertEquals(
                "db current connected " + expected + " 0 -",
                read(EVENTS.formatted("Connected", "UpToDate", "Established")));
    }

    @Test
    void aLostLinkIsReportedEvenIfTheSettingsCannotBeRead() throws IOException {
        kernel = "";
        assertEquals(
                "db current connecting unknown 0 -",
                read(EVENTS.formatted("Connecting", "UpToDate", "Off")));
    }

    @Test
    void aCopyWithoutQuorumIsNotAheadWhateverItHasFailedToWrite() throws IOException {
        assertEquals(
                "db inquorate connecting stonith 0 -",
                read(
                        EVENTS.formatted("Connecting", "UpToDate quorum:no", "Off")
                                .replace("out-of-sync:0", "out-of-sync:4")));
    }

    @ParameterizedTest
    @CsvSource({"crm-fence-peer.sh, broken", "crm-fence-peer.9.sh, stonith"})
    void drbd9NeedsItsOwnHandler(String handler, String expected) throws IOException {
        version = "version: 9.2.12 (api:2/proto:118-122)";
        configuration = configuration.replace("crm-fence-peer.sh", handler);
        assertEquals(
                "db current connected " + expected + " 0 -",
                read(EVENTS.formatted("Connected", "UpToDate", "Established")));
    }

    @Test
    void writesThatThePeerHasMissedAreReported() throws IOException {
        assertEquals(
                "db current connecting stonith 0 - ahead",
                read(
                        EVENTS.formatted("Connecting", "UpToDate", "Off")
                                .replace("out-of-sync:0", "out-of-sync:4")));
    }

    @Test
    void aLostThirdPeerIsNamed() throws IOException {
        assertEquals(
                "db current connected stonith 0 kvm3",
                read(
                        EVENTS.formatted("Connected", "UpToDate", "Established")
                                + "exists connection name:db peer-node-id:2 conn-name:kvm3 connection:Connecting role:Unknown"));
    }

    @Test
    void anErrorIsNoEmptyReport() {
        assertThrows(IOException.class, () -> read(""));
    }
}
