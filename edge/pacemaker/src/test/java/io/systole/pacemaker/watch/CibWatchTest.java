package io.systole.pacemaker.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.past.history.CibUpdate;
import io.systole.model.PacemakerVersion;
import io.systole.pacemaker.libqb.Libqb;
import io.systole.pacemaker.watch.FakeCibManager.Chapter;
import io.systole.pacemaker.wire.HeaderLayout;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CibWatchTest {
    private final BlockingQueue<CibUpdate> updates = new LinkedBlockingQueue<>();
    private final String service =
            "systole-watch-" + ProcessHandle.current().pid() + "-" + System.nanoTime();

    @BeforeEach
    void libqbIsHere() {
        Libqb.assumeInstalled();
    }

    private static String document(int updates) {
        return "<cib admin_epoch=\"0\" epoch=\"1\" num_updates=\"%d\"><status/></cib>"
                .formatted(updates);
    }

    private static String change(int from, int to, String created) {
        return """
        <notify subt="cib_diff_notify" cib_rc="0"><cib_update_result><diff format="2"><version>
        <source admin_epoch="0" epoch="1" num_updates="%d"/><target admin_epoch="0" epoch="1" num_updates="%d"/></version>
        <change operation="create" path="/cib/status" position="0">%s</change></diff></cib_update_result></notify>\
        """
                .formatted(from, to, created);
    }

    /// Its version, and whether it came as a patch.
    private String next() throws InterruptedException {
        CibUpdate update = updates.poll(20, TimeUnit.SECONDS);
        if (update == null) throw new AssertionError("nothing came");
        return update.version() + (update.patch().isPresent() ? " patched" : " read");
    }

    @ParameterizedTest
    @EnumSource
    void eachChangeIsReportedAndAGapIsFilledByReadingAgain(HeaderLayout layout) throws Exception {
        String refused = change(1, 2, "<no/>").replace("cib_rc=\"0\"", "cib_rc=\"-5\"");
        String large = "<large text=\"%s\"/>".formatted("0123456789".repeat(60_000));
        var first =
                new Chapter(
                        document(1),
                        List.of(
                                change(0, 1, "<old/>"),
                                change(1, 2, "<new/>"),
                                refused,
                                change(4, 5, "<gap/>")));
        var second = new Chapter(document(5), List.of(change(5, 6, large)));
        try (var _ = new FakeCibManager(service, layout, first, second);
                var watch = CibWatch.start(service, updates::add)) {
            assertEquals("0.1.1 read", next());
            assertEquals("0.1.2 patched", next());
            assertEquals("0.1.5 read", next());
            assertEquals("0.1.6 patched", next());
            assertEquals(Optional.empty(), watch.problem());
        }
    }

    @Test
    void aChangeThatIsNotUnderstoodIsReadAgain() throws Exception {
        String unknown = change(1, 2, "<new/>").replace("format=\"2\"", "format=\"3\"");
        try (var _ =
                        new FakeCibManager(
                                service,
                                HeaderLayout.UNTIL_3_0_0,
                                new Chapter(document(1), List.of(unknown)),
                                new Chapter(document(2), List.of()));
                var _ = CibWatch.start(service, updates::add)) {
            assertEquals("0.1.1 read", next());
            assertEquals("0.1.2 read", next());
        }
    }

    @Test
    void whenTheManagerIsGoneTheNextOneIsAskedThoughItsVersionMayBeTheSame() throws Exception {
        try (var watch = CibWatch.start(service, updates::add)) {
            var chapter = new Chapter(document(1), List.of());
            try (var _ = new FakeCibManager(service, HeaderLayout.UNTIL_3_0_0, chapter)) {
                assertEquals("0.1.1 read", next());
            }
            try (var _ = new FakeCibManager(service, HeaderLayout.UNTIL_3_0_0, chapter)) {
                assertEquals("0.1.1 read", next());
                assertTrue(watch.problem().isEmpty());
            }
        }
    }

    @Test
    void aNewManagerIsGreetedOnceAndWithoutOptions() throws Exception {
        try (var manager =
                        new FakeCibManager(
                                service,
                                HeaderLayout.FROM_3_0_1,
                                new Chapter(document(1), List.of()));
                var _ = CibWatch.start(service, PacemakerVersion.parse("3.0.1"), updates::add)) {
            assertEquals("0.1.1 read", next());
            var greetings = manager.heard.stream().filter(it -> it.contains("register")).toList();
            assertEquals(1, greetings.size());
            assertFalse(greetings.getFirst().contains("cib_callopt"));
        }
    }
}
