package io.systole.pacemaker.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.report.ReportType;
import io.systole.pacemaker.tools.Programs.Result;
import io.systole.pacemaker.tools.ToolException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacemakerToolsTest {
    private static final Element SEEN = Element.of("cib", "epoch", "1");
    private static final Element CHANGED = Element.of("cib", "epoch", "2");

    private static PacemakerTools tools(int differenceCode, int patchCode) {
        return new PacemakerTools((_, command) ->
                command.getFirst().equals("crm_diff")
                        ? new Result(differenceCode, "<diff/>", "")
                        : new Result(patchCode, "", "said why"));
    }

    @ParameterizedTest
    @CsvSource({
        "103, OUTDATED",
        "78, INVALID",
        "4, NOT_ALLOWED",
        "102, NO_CLUSTER",
        "124, TIMEOUT",
        "1, FAILED"
    })
    void aRefusedChangeSaysWhy(int exitCode, Reason reason) {
        var refused =
                assertThrows(
                        ToolException.class,
                        () -> tools(1, exitCode).change(SEEN, CHANGED, Optional.empty()));
        assertEquals(reason, refused.reason());
    }

    @Test
    void aChangeThatTimesOutMayHaveBeenMade() {
        var late =
                assertThrows(
                        ToolException.class,
                        () -> tools(1, 124).change(SEEN, CHANGED, Optional.empty()));
        assertTrue(late.getMessage().contains("may have been made"), late.getMessage());
    }

    @Test
    void aFailedToolIsNamedWithoutItsPayload() {
        var failure =
                assertThrows(
                        ToolException.class,
                        () ->
                                tools(1, 1)
                                        .publish(
                                                new ReportType<String>(
                                                        "systole-load",
                                                        (_, text) -> Optional.of(text),
                                                        it -> it),
                                                "1 1.00"));
        assertEquals("`attrd_updater` ended with code 1: said why", failure.getMessage());
    }

    @Test
    void whereNothingDiffersNothingIsWritten() throws ToolException {
        tools(0, 1).change(SEEN, SEEN, Optional.empty());
    }

    @Test
    void aChangeIsSentAsAPatchAndNoFileIsLeftBehind() throws ToolException {
        var files = new ArrayList<Path>();
        var texts = new ArrayList<String>();
        var tools =
                new PacemakerTools((_, command) -> {
                    for (String word : command) {
                        if (!word.endsWith(".xml")) continue;
                        files.add(Path.of(word));
                        texts.add(text(Path.of(word)));
                    }
                    boolean isComparison = command.getFirst().equals("crm_diff");
                    return new Result(isComparison ? 1 : 0, "<diff/>", "");
                });
        tools.change(SEEN, CHANGED, Optional.empty());
        assertEquals(List.of("<cib epoch=\"1\"/>\n", "<cib epoch=\"2\"/>\n", "<diff/>"), texts);
        for (Path file : files) assertFalse(Files.exists(file));
    }

    @Test
    void aChangeIsMadeInTheNameOfItsUser() throws ToolException {
        var commands = new ArrayList<String>();
        var tools =
                new PacemakerTools((_, command) -> {
                    commands.add(String.join(" ", command));
                    return new Result(command.getFirst().equals("crm_diff") ? 1 : 0, "<diff/>", "");
                });
        tools.change(SEEN, CHANGED, Optional.of("anna"));
        assertTrue(commands.getLast().endsWith(" --user anna"), commands::toString);
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException missing) {
            throw new AssertionError(missing);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "2.1.5, cluster-name, 1, 60",
        "2.1.5, stonith-timeout, 10min, 600",
        "2.1.5, stonith-timeout, soon, 60",
        "2.1.5, fencing-timeout, 90, 60",
        "3.0.2, fencing-timeout, 90, 90",
        "3.0.2, stonith-timeout, 90, 90"
    })
    void fencingHasTheTimeoutOfTheCluster(String version, String option, String value, int seconds)
            throws ToolException {
        String configuration =
                """
                <configuration><crm_config><cluster_property_set id="o">
                  <nvpair id="v" name="dc-version" value="%s"/><nvpair id="t" name="%s" value="%s"/>
                </cluster_property_set></crm_config></configuration>
                """
                        .formatted(version, option, value);
        var commands = new ArrayList<String>();
        new PacemakerTools(
                        (limit, command) -> {
                            if (command.getFirst().equals("cibadmin"))
                                return new Result(0, configuration, "");
                            assertTrue(limit.toSeconds() > seconds);
                            commands.add(String.join(" ", command));
                            return new Result(0, "", "");
                        })
                .fence("xen2", FenceAction.REBOOT);
        assertEquals(List.of("stonith_admin --reboot xen2 --timeout " + seconds), commands);
    }

    /// The answer is that of Pacemaker 2.1.5.
    @Test
    void pastFencingsAreReadAndAConfirmationByHandIsNoProof() throws ToolException {
        String answer =
                """
                <pacemaker-result api-version="2.25" request="stonith_admin --history * --verbose --output-as=xml">
                  <list name="fencing history" count="2">
                    <fence_event action="off" target="xen2" client="stonith_admin.1087" origin="xen1" status="success" delegate="a human" completed="2026-12-17 19:54:18Z"/>
                    <fence_event action="reboot" target="xen2" client="stonith_admin.1076" origin="xen1" status="success" delegate="xen1" completed="2026-12-17 19:54:17Z"/>
                  </list>
                  <status code="0" message="OK"/>
                </pacemaker-result>\
                """;
        var fencings = new PacemakerTools((_, _) -> new Result(0, answer, "")).fencings();
        assertEquals(2, fencings.size());
        assertFalse(fencings.getFirst().isProof());
        assertTrue(fencings.getLast().isProof());
        assertEquals(Instant.parse("2026-12-17T19:54:17Z"), fencings.getLast().at());
    }

    @Test
    void attributesAreReadFromAToolThatKnowsNoXml() throws ToolException {
        String text =
                """
                name="n" host="xen1" value="say "yes" twice"
                name="n" host="xen2" value=""
                name="n" host="xen3" value="1"
                """;
        var tools =
                new PacemakerTools((_, command) ->
                        command.contains("--output-as=xml")
                                ? new Result(64, "", "Unknown option")
                                : new Result(0, text, ""));
        assertEquals(Map.of("xen1", "say \"yes\" twice", "xen3", "1"), tools.attribute("n"));
    }

    @Test
    void cibadminGetsASecondTry() throws ToolException {
        var results =
                new ArrayList<>(
                        List.of(
                                new Result(1, "", "resync"),
                                new Result(0, "<configuration/>", "")));
        assertTrue(
                new PacemakerTools((_, _) -> results.removeFirst())
                        .configured()
                        .child("configuration")
                        .isPresent());
    }

    private static PacemakerTools answering(String output) {
        return new PacemakerTools((_, _) -> new Result(0, output, ""));
    }

    @Test
    void anAnswerInAnUnknownFormIsNoEmptyAnswer() {
        assertThrows(ToolException.class, () -> answering("a on n1 is 1").attribute("a"));
        assertThrows(ToolException.class, () -> answering("<pacemaker-result/>").nodes());
        assertThrows(
                ToolException.class,
                () -> answering("<r><fence_event target='n1' completed='noon'/></r>").fencings());
    }
}
