package io.systole.schedulerd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.Limits;
import io.systole.pacemaker.wire.HeaderLayout;
import io.systole.scheduler.LiveScheduler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// What the daemon does so that it serves each release of Pacemaker, however that is configured.
@Tag("ci")
class AnyPacemakerTest extends RunningDaemon {
    private static final String STOCK = "<transition_graph by=\"stock\"/>";

    private long logged(String words) throws Exception {
        end();
        return log().lines().filter(line -> line.contains(words)).count();
    }

    @ParameterizedTest
    @EnumSource
    void requestsAreTakenDuringACalculationAndOnlyTheNewestIsAnswered(HeaderLayout layout)
            throws Exception {
        var begun = new Semaphore(0);
        var mayEnd = new Semaphore(0);
        RequestHandler.Scheduling slow =
                (cib, now, policy, transition, version) -> {
                    begun.release();
                    mayEnd.acquireUninterruptibly();
                    return LiveScheduler.decide(cib, now, policy, transition, version);
                };
        try (var controller = start(layout, slow, PATIENCE.multipliedBy(2))) {
            controller.put(drained("pacemaker"));
            assertTrue(begun.tryAcquire(30, TimeUnit.SECONDS));
            for (int i = 0; i < 4; i++) {
                controller.put(drained("pacemaker").with("padding", "x".repeat(70_000)));
                controller.untilTaken();
            }
            mayEnd.release(5);
            assertEquals("r5", controller.answer().attribute("reference", ""));
            assertEquals(1, begun.availablePermits(), "those in between were not calculated");
        }
    }

    @Test
    void aNewerPacemakerIsServedWithOneWarning() throws Exception {
        var newer =
                drained("continuity")
                        .with("crm_feature_set", "3.21.0")
                        .with("validate-with", "pacemaker-4.1");
        try (var controller = start()) {
            for (String epoch : List.of("70", "71"))
                assertTrue(
                        operations(controller.ask(newer.with("epoch", epoch)))
                                .contains("domU1_migrate_to_0"));
        }
        assertEquals(1, logged("3.21.0 is newer"));
    }

    @Test
    void theInstalledReleaseCountsWhateverTheDocumentNames() throws Exception {
        var document =
                CibValues.withOption(
                        CibValues.withOption(drained("pacemaker"), "dc-version", "3.0.2"),
                        "fencing-timeout",
                        "77s");
        try (var controller = start()) {
            assertEquals("60s", graph(controller.ask(document)).attribute("stonith-timeout", ""));
        }
    }

    @Test
    void anUnreadableDocumentGoesToPacemakerWhichIsLoggedOnce() throws Exception {
        stockSchedulerSays(STOCK);
        var document = drained("continuity").with("validate-with", "pacemaker-next");
        try (var controller = start()) {
            for (int i = 0; i < 3; i++)
                assertEquals("stock", graph(controller.ask(document)).attribute("by", ""));
        }
        assertEquals(1, logged("Systole can't read the configuration"));
        assertTrue(
                attributes.element().contains("systole-notice-unreadable=cib: there is no schema"));
    }

    @Test
    void aDocumentBeyondTheLimitsGoesToPacemaker() throws Exception {
        stockSchedulerSays(STOCK);
        var deep = Element.of("rule");
        for (int i = 0; i < Limits.XML_DEPTH; i++) deep = Element.of("rule").adding(deep);
        try (var controller = start()) {
            assertEquals(
                    "stock",
                    graph(controller.ask(drained("continuity").adding(deep))).attribute("by", ""));
        }
        assertEquals(1, logged("nested more than"));
    }

    @Test
    void anAnswerLargerThanTheBufferDoesNotLeaveTheControllerWaiting() throws Exception {
        byte[] noise = new byte[200_000];
        new Random(1).nextBytes(noise);
        stockSchedulerSays(STOCK.replace("stock", HexFormat.of().formatHex(noise)));
        try (var controller = start()) {
            var answer =
                    controller.ask(drained("pacemaker").with("validate-with", "pacemaker-next"));
            assertTrue(graph(answer).attribute("recheck-by").isPresent());
        }
        assertEquals(1, logged("PCMK_ipc_buffer"));
    }

    @Test
    void aControllerWithoutTimerIsRemindedOnceItIsIdle() throws Exception {
        states.add("S_TRANSITION_ENGINE");
        try (var controller = start()) {
            controller.ask(
                    CibValues.withOption(drained("continuity"), "cluster-recheck-interval", "0"));
            assertTrue(
                    String.valueOf(attributes.poll(30, TimeUnit.SECONDS))
                            .contains("systole-recheck="));
            assertTrue(states.isEmpty());
        }
    }

    @Test
    void inputsAreSavedByTheWorstProblemOfTheirConfiguration() throws Exception {
        var warned = CibValues.withOption(founding("pacemaker"), "batch-limit", "many");
        var wrong =
                founding(
                        "pacemaker",
                        "</constraints>",
                        "<rsc_order id='o' first='none' then='domU1'/></constraints>");
        try (var controller = start()) {
            assertTrue(
                    pathIn(controller.ask(warned.with("epoch", "70"))).endsWith("pe-warn-0.bz2"));
            assertTrue(
                    pathIn(controller.ask(wrong.with("epoch", "71"))).endsWith("pe-error-0.bz2"));
            assertTrue(pathIn(controller.ask(founding("pacemaker"))).endsWith("pe-input-0.bz2"));
        }
    }

    @ParameterizedTest
    @CsvSource({"daemon, [29 notice: hello]", "local1, [141 notice: hello]", "none, []"})
    void syslogGetsTheLinesUnlessItsFacilityIsNone(String facility, String expected) {
        var lines = new ArrayList<String>();
        PacemakerLog.ofEnvironment(
                        Map.of("PCMK_logfacility", facility, "PCMK_logfile", "none"),
                        "xen1",
                        (priority, text) -> lines.add(priority + " " + text))
                .notice("hello");
        assertEquals(expected, lines.toString());
        assertFalse(Files.exists(Path.of("none")));
    }
}
