package io.systole.schedulerd;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.CibWriter;
import io.systole.control.cluster.edit.NodeWriteLog;
import io.systole.model.NodeName;
import io.systole.pacemaker.wire.HeaderLayout;
import io.systole.scheduler.LiveScheduler;
import io.systole.scheduler.order.verification.PlanViolation;
import java.io.BufferedInputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The daemon as the controller meets it, over libqb.
class SchedulerDaemonTest extends RunningDaemon {
    @ParameterizedTest
    @EnumSource
    void theControllerIsAnsweredInItsOwnLayout(HeaderLayout layout) throws Exception {
        Files.createDirectories(directory.resolve("inputs"));
        try (var controller = start(layout, LiveScheduler::decide, PATIENCE)) {
            Element answer = controller.ask(drained("pacemaker"));
            assertEquals("r1", answer.attribute("reference", ""));
            assertEquals("crmd", answer.attribute("crm_sys_to", ""));
            assertEquals("response", answer.attribute("subt", ""));
            assertTrue(operations(answer).contains("domU1_migrate_to_0"));
            assertTrue(
                    graph(answer)
                            .selfAndDescendants()
                            .filter(element -> element.is("attributes"))
                            .allMatch(it ->
                                    it.attribute("crm_feature_set", "3.16.1").equals("3.16.1")),
                    "steps are of the controller's version");
            String next =
                    graph(controller.ask(drained("pacemaker"))).attribute("transition_id", "");
            assertNotEquals(graph(answer).attribute("transition_id", ""), next);
        }
    }

    @Test
    void theDocumentIsSavedOnceWithItsTime() throws Exception {
        Path first = directory.resolve("inputs/pe-input-0.bz2");
        try (var controller = start()) {
            Element document = drained("pacemaker");
            assertEquals(first.toString(), pathIn(controller.ask(document)));
            assertEquals(first.toString(), pathIn(controller.ask(document)));
            String second = pathIn(controller.ask(document.with("epoch", "77")));
            assertEquals(directory.resolve("inputs/pe-input-1.bz2").toString(), second);
        }
        end();
        assertEquals(
                "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(first)));
        try (var in =
                new BZip2CompressorInputStream(
                        new BufferedInputStream(Files.newInputStream(first)))) {
            String saved = new String(in.readAllBytes(), UTF_8);
            assertTrue(saved.contains("execution-date="), saved);
        }
        assertEquals("2", Files.readString(directory.resolve("inputs/pe-input.last")));
    }

    @Test
    void withoutRoomForSavedDocumentsDecidingContinues() throws Exception {
        try (var controller = start(HeaderLayout.UNTIL_3_0_0, LiveScheduler::decide, PATIENCE)) {
            for (int i = 0; i < 3; i++)
                assertTrue(
                        operations(controller.ask(drained("pacemaker")))
                                .contains("domU1_migrate_to_0"));
        }
        end();
        assertEquals(2, log().split("Inputs can't be saved", -1).length, "it is told once");
    }

    @Test
    void nonsenseIsPassedOver() throws Exception {
        try (var controller = start()) {
            controller.send("<hello crm_task=\"hello\"/>", 1 << 20);
            controller.send("no XML at all", 1 << 20);
            controller.send("<q crm_task=\"pe_calc\"/>", 1 << 20);
            controller.sendBytes(
                    ByteBuffer.allocate(64).order(LITTLE_ENDIAN).putInt(8, 64).array());
            assertTrue(
                    operations(controller.ask(drained("pacemaker")))
                            .contains("domU1_migrate_to_0"));
        }
        assertTrue(log().contains("A scheduler request was ignored"));
    }

    @Test
    void aDocumentThatNobodyCanUseLeadsToNothing() throws Exception {
        try (var controller = start()) {
            Element answer =
                    controller.ask(drained("continuity").with("validate-with", "pacemaker-next"));
            assertEquals(List.of(), operations(answer));
        }
        end();
        assertTrue(log().contains("Nothing is decided"), log());
    }

    @Test
    void aHalfWrittenDrainIsAwaitedForTenSecondsAndThenPlannedAsAWhole() throws Exception {
        Element logged =
                NodeWriteLog.logged(founding("pacemaker"), drained("pacemaker"), "killed")
                        .orElseThrow();
        try (var controller = start()) {
            assertEquals(List.of(), operations(controller.ask(logged)));
            skipped = Duration.ofSeconds(10);
            assertTrue(operations(controller.ask(logged)).contains("domU1_migrate_to_0"));
            controller.ask(founding("pacemaker"));
            assertEquals(List.of(), operations(controller.ask(logged)), "the next one, too");
        }
    }

    /// Otherwise the next coordinator would have its host fenced, with all that runs well there.
    @Test
    void aControllerThatHasDiedIsWaitedFor() throws Exception {
        String alive = "uname=\"xen2\" in_ccm=\"true\" crmd=\"online\"";
        try (var controller = start()) {
            Element graph =
                    graph(
                            controller.ask(
                                    founding(
                                            "pacemaker",
                                            alive,
                                            alive.replace("online", "offline"))));
            assertEquals(List.of(), graph.children());
            assertTrue(graph.attribute("recheck-by").isPresent());

            Element lost =
                    controller.ask(founding("pacemaker", alive, alive.replace("true", "false")));
            assertTrue(operations(lost).contains("stonith-xen2-reboot"), "a lost host is fenced");
        }
    }

    @Test
    void underContinuityNothingIsDoneAtFirstWhereTheSchedulerFails() throws Exception {
        stockSchedulerSays("<transition_graph transition_id=\"0\" by=\"stock\"/>");
        RequestHandler.Scheduling broken =
                (_, _, _, _, _) -> {
                    throw new IllegalStateException("a defect");
                };
        try (var controller = start(HeaderLayout.UNTIL_3_0_0, broken, PATIENCE)) {
            for (int i = 0; i < 3; i++) {
                Element graph = graph(controller.ask(drained("continuity")));
                assertTrue(graph.attribute("recheck-by").isPresent(), "it is tried again");
            }
            Element graph = graph(controller.ask(drained("continuity")));
            assertEquals("stock", graph.attribute("by", ""));
            assertNotEquals("0", graph.attribute("transition_id", ""));
        }
        assertTrue(log().contains("a defect"), log());
    }

    @Test
    void whatTakesTooLongIsDecidedByPacemakersOwnScheduler() throws Exception {
        stockSchedulerSays("<transition_graph transition_id=\"0\" by=\"stock\"/>");
        var over = new CountDownLatch(1);
        RequestHandler.Scheduling endless =
                (cib, now, policy, transition, version) -> {
                    try {
                        over.await();
                    } catch (InterruptedException ended) {
                        Thread.currentThread().interrupt();
                    }
                    return LiveScheduler.decide(cib, now, policy, transition, version);
                };
        try (var controller = start(HeaderLayout.UNTIL_3_0_0, endless, Duration.ofMillis(50))) {
            for (int i = 0; i < 2; i++)
                assertEquals(
                        "stock", graph(controller.ask(drained("continuity"))).attribute("by", ""));
        } finally {
            over.countDown();
        }
    }

    @Test
    void whyAMachineStaysIsReportedOnItsHost() throws Exception {
        try (var controller = start()) {
            Element stuck =
                    founding(
                            "continuity",
                            "<node id=\"1\" uname=\"xen1\"/>",
                            "<node id=\"1\" uname=\"xen1\"><instance_attributes id=\"a\"><nvpair id=\"s\" name=\"standby\" value=\"on\"/></instance_attributes></node>",
                            "</constraints>",
                            "<rsc_location id=\"only\" rsc=\"domU1\" node=\"xen2\" score=\"-INFINITY\"/></constraints>",
                            "stonith-enabled\" value=\"true\"",
                            "stonith-enabled\" value=\"false\"");
            assertEquals(List.of(), operations(controller.ask(withoutFencing(stuck))));
        }
        end();
        assertTrue(
                attributes.stream()
                        .anyMatch(it -> it.startsWith("xen1 stays-domU1=domU1 stays on xen1")),
                attributes.toString());
    }

    private static Element withoutFencing(Element document) {
        return Asker.read(
                CibWriter.write(document)
                        .replaceAll("(?s)<primitive id=\"fence-xen.\".*?</primitive>", "")
                        .replaceAll("<rsc_location id=\"fence-[^>]*>", "")
                        .replaceAll("(?s)<lrm_resource id=\"fence-xen.\".*?</lrm_resource>", ""));
    }

    @Test
    void stepsThatThePlanCheckLeavesOutAreLoggedOnceAndToldToAllHosts() throws Exception {
        Cib atRest = CibReader.fromTree(founding("continuity"));
        RequestHandler.Scheduling harmful =
                (cib, now, policy, transition, version) -> {
                    var planned = LiveScheduler.decide(cib, now, policy, transition, version);
                    var breaches =
                            planned.graph().steps().stream()
                                    .filter(step -> step.key().equals("domU1_stop_0"))
                                    .<PlanViolation>map(stop ->
                                            new PlanViolation.TakenAway(
                                                    stop, "domU2", new NodeName("xen2"), "order"))
                                    .toList();
                    return new LiveScheduler.Decision(
                            planned.schedule(),
                            LiveScheduler.decide(atRest, now, policy, transition, version).graph(),
                            breaches,
                            List.of());
                };
        try (var controller = start(HeaderLayout.UNTIL_3_0_0, harmful, PATIENCE)) {
            for (int i = 0; i < 3; i++) controller.ask(drained("continuity"));
        }
        end();
        assertEquals(
                1,
                log().lines().filter(line -> line.contains("The plan check has left out")).count());
        assertTrue(
                attributes
                        .element()
                        .contains("systole-notice-incomplete=the stop of domU1 on xen1"));
    }
}
