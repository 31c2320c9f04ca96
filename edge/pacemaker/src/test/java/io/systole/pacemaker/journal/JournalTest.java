package io.systole.pacemaker.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.patch.Patch;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.cluster.secret.Disclosure;
import io.systole.control.past.history.CibUpdate;
import io.systole.control.past.history.ClusterHistory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalTest {
    private static final Instant NOON = Instant.parse("2026-01-05T12:00:00Z");

    @TempDir private Path directory;
    private CibUpdate latest = new CibUpdate(Element.of("cib"), Optional.empty());
    private JournalReader reader = new JournalReader(Path.of("."));

    @BeforeEach
    void twoHostsWithoutResources() {
        reader = new JournalReader(directory);
        latest =
                new CibUpdate(
                        parse(
                                "<cib admin_epoch='0' epoch='1' num_updates='0'><configuration/><!-- here --><status>%s%s</status></cib>"
                                        .formatted(host(1), host(2))),
                        Optional.empty());
    }

    private static String host(int id) {
        return "<node_state id='%1$d' uname='xen%1$d' in_ccm='true' crmd='online'><lrm id='%1$d'><lrm_resources><lrm_resource id='vm'/></lrm_resources></lrm></node_state>"
                .formatted(id);
    }

    private static Element parse(String text) {
        return switch (XmlTreeReader.parseWithComments(new StringReader(text), "a test")) {
            case XmlTreeReader.Parsed.Tree(var root) -> root;
            case XmlTreeReader.Parsed.Broken(var problem) -> throw new AssertionError(problem);
        };
    }

    private Journal journal() throws IOException {
        return new Journal(directory, Journal.DEFAULT_RETENTION);
    }

    private static Instant minute(int minutes) {
        return NOON.plus(Duration.ofMinutes(minutes));
    }

    private CibUpdate changed(String change) {
        return changed(1, latest.version().updates() + 1, change);
    }

    private CibUpdate changed(int epoch, long updates, String change) {
        Patch patch =
                Patch.read(
                                parse(
                                        "<diff format='2'><version><source epoch='1' num_updates='%d'/><target epoch='%d' num_updates='%d'/></version>%s</diff>"
                                                .formatted(
                                                        latest.version().updates(),
                                                        epoch,
                                                        updates,
                                                        change)))
                        .orElseThrow();
        var result = (Patch.Result.Patched) patch.applyTo(latest.document());
        latest = new CibUpdate(result.document(), Optional.of(patch));
        return latest;
    }

    /// The result of an operation arrives.
    private CibUpdate result(int host, int call, String task, int code) {
        return changed(
                "<change operation='create' path=\"/cib/status/node_state[@id='%d']/lrm[@id='%d']/lrm_resources/lrm_resource[@id='vm']\" position='0'><lrm_rsc_op id='vm_%s_%d' operation='%s' call-id='%d' rc-code='%d' op-status='0'/></change>"
                        .formatted(host, host, task, call, task, call, code));
    }

    private Element document(Instant moment) throws IOException {
        return reader.at(moment).orElseThrow().update().document();
    }

    private void assertKnown(CibUpdate expected, Instant moment) throws IOException {
        Element found = document(moment);
        assertTrue(TreeEdit.same(expected.document(), found), found::toString);
    }

    @Test
    void theDocumentOfAnyMomentIsThere() throws IOException {
        try (var journal = journal()) {
            var states = new ArrayList<CibUpdate>();
            for (int i = 0; i < 50; i++) {
                states.add(i == 0 ? latest : result(1, i, "monitor", 7));
                journal.write(minute(i), latest);
            }
            for (int i = 0; i < 50; i++) assertKnown(states.get(i), minute(i).plusSeconds(59));
            assertEquals(Optional.empty(), reader.at(NOON.minusMillis(1)));
        }
    }

    @Test
    void eachDayHasAFileOfItsOwnAndIsForgottenAfter90() throws IOException {
        try (var journal = journal()) {
            journal.write(NOON, latest);
            Path today = directory.resolve("2026-01-05T12-00-00.000Z.journal");
            Path tomorrow = directory.resolve("2026-01-06T12-00-00.000Z.journal");
            journal.write(day(1), result(1, 1, "start", 0));
            assertTrue(Files.exists(today));
            Files.delete(today);
            assertKnown(latest, day(1));
            assertKnown(latest, day(4));

            journal.write(day(91), latest);
            assertTrue(Files.exists(tomorrow));
            journal.write(day(92), latest);
            assertFalse(Files.exists(tomorrow));
        }
    }

    private static Instant day(int days) {
        return NOON.plus(Duration.ofDays(days));
    }

    /// Pacemaker raises the version once more where a change has raised it already.
    @Test
    void aChangeThatRaisesTheVersionByMoreIsNoGap() throws IOException {
        try (var journal = journal()) {
            journal.write(minute(0), latest);
            journal.write(minute(1), changed(3, 0, ""));
        }
        assertKnown(latest, minute(1));
        assertEquals(List.of(), reader.gaps());
    }

    @Test
    void whatWasCutOffIsMissedAndAllElseIsKnown() throws IOException {
        try (var journal = journal()) {
            journal.write(minute(0), latest);
            journal.write(minute(1), result(1, 1, "start", 0));
        }
        CibUpdate known = latest;
        try (var journal = journal()) {
            journal.write(minute(2), result(1, 2, "stop", 0));
            journal.write(minute(3), result(1, 3, "start", 0));
        }
        Path file = directory.resolve("2026-01-05T12-00-00.000Z.journal");
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(channel.size() - 5);
        }
        assertFalse(TreeEdit.same(known.document(), document(minute(1))));
        assertKnown(latest, minute(3));
        assertEquals(List.of(minute(0)), reader.gaps().stream().map(JournalGap::from).toList());
    }

    /// This host was off from minute 2 to minute 6. Its clock is 10 s behind that of the other.
    @Test
    void whatHappenedWhileThisHostWasOffIsTakenFromAnother(@TempDir Path otherDirectory)
            throws IOException {
        var states = new ArrayList<CibUpdate>();
        try (var own = journal();
                var other = new Journal(otherDirectory, Journal.DEFAULT_RETENTION)) {
            for (int i = 0; i < 10; i++) {
                states.add(i == 0 ? latest : result(1, i, "monitor", 7));
                other.write(minute(i).plusSeconds(10), latest);
                if (i <= 2) own.write(minute(i), latest);
                if (i >= 6) own.write(minute(i), latest);
            }
        }
        JournalGap gap = reader.gaps().getFirst();
        assertEquals(minute(2), gap.from());
        assertEquals(minute(6), gap.until());

        fill(gap, otherDirectory);

        assertEquals(List.of(), reader.gaps());
        var versions = new ArrayList<Long>();
        reader.between(NOON, minute(60), entry -> versions.add(entry.update().version().updates()));
        assertEquals(LongStream.range(0, 10).boxed().toList(), versions);
        assertKnown(states.get(4), minute(4).plusSeconds(20));
    }

    /// So is the document for a moment after Pacemaker's CIB manager was started again.
    @Test
    void whereTheStatusIsNotKnownNothingHasMoved() throws IOException {
        try (var journal = journal()) {
            journal.write(minute(0), result(1, 1, "start", 0));
            CibUpdate known = latest;
            Element empty = TreeEdit.without(known.document(), child -> child.is("status"));
            journal.write(minute(1), new CibUpdate(empty, Optional.empty()));
            journal.write(minute(2), new CibUpdate(known.document(), Optional.empty()));
        }
        assertEquals(List.of(), ClusterHistory.of(reader, NOON, minute(60)).decisions());
    }

    @Test
    void onlyItsOwnerCanReadAJournal() throws IOException {
        try (var journal = journal()) {
            journal.write(NOON, latest);
        }
        Path file = directory.resolve("2026-01-05T12-00-00.000Z.journal");
        assertEquals(
                "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    private void fill(JournalGap gap, Path otherDirectory) throws IOException {
        var copy = new ByteArrayOutputStream();
        new JournalReader(otherDirectory)
                .copy(gap.earliest(), gap.latest(), Disclosure.SHOWN, copy);
        gap.fill(
                directory, Journal.DEFAULT_RETENTION, new ByteArrayInputStream(copy.toByteArray()));
    }

    @Test
    void aGapIsClosedAlsoWhereTheMissedChangeRaisedTheVersionByMore(@TempDir Path otherDirectory)
            throws IOException {
        try (var own = journal();
                var other = new Journal(otherDirectory, Journal.DEFAULT_RETENTION)) {
            own.write(minute(0), latest);
            other.write(minute(0), latest);
            other.write(minute(1), changed(3, 0, ""));
            own.write(minute(2), new CibUpdate(latest.document(), Optional.empty()));
        }
        fill(reader.gaps().getFirst(), otherDirectory);
        assertEquals(List.of(), reader.gaps());
    }

    @Test
    void aHostThatBeganToListenLaterReportsTheSameHistory(@TempDir Path otherDirectory)
            throws IOException {
        try (var own = journal();
                var other = new Journal(otherDirectory, Journal.DEFAULT_RETENTION)) {
            other.write(minute(0), latest);
            other.write(minute(1), result(1, 1, "start", 0));
            own.write(minute(2), latest);
        }
        for (JournalGap gap : reader.unknownSince(day(-90))) fill(gap, otherDirectory);

        var other = new JournalReader(otherDirectory);
        assertEquals(
                ClusterHistory.of(other, NOON, day(1)).decisions().getFirst().movements(),
                ClusterHistory.of(reader, NOON, day(1)).decisions().getFirst().movements());
        for (JournalGap gap : reader.unknownSince(day(-90)))
            assertEquals(List.of(), gap.knownTo(other));
    }
}
