package io.systole.cli.render;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.Problem;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.assessment.why.Answers;
import io.systole.control.cluster.view.OperatorReasonText;
import io.systole.control.cluster.view.Snapshot;
import io.systole.http.json.Json;
import io.systole.http.json.JsonReader;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.explain.Reason;
import io.systole.simulator.Modification;
import io.systole.simulator.Simulation;
import io.systole.simulator.SimulationReport;
import io.systole.simulator.SimulationRequest;
import io.systole.simulator.remedy.AdvisedImpact;
import io.systole.simulator.remedy.Advisor;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What programs read is what `docs/reference/simulate-json.md` says.
@Tag("ci")
class ReportJsonTest {
    private static final Instant NOW = Instant.parse("2026-07-01T12:00:00Z");

    private static String document() throws IOException {
        for (Path at = Path.of("").toAbsolutePath(); at != null; at = at.getParent()) {
            Path file = at.resolve("docs/reference/simulate-json.md");
            if (Files.exists(file)) return Files.readString(file);
        }
        throw new AssertionError("docs/reference/simulate-json.md is neither here nor above");
    }

    private static SimulationReport play(String example, Modification... modifications)
            throws IOException {
        try (InputStream in =
                ReportJsonTest.class.getResourceAsStream(
                        "/io/systole/examples/" + example + "/cib.xml")) {
            if (in == null)
                throw new AssertionError("the example is not packed with the program: " + example);
            return play(
                    new String(in.readAllBytes(), StandardCharsets.UTF_8), List.of(modifications));
        }
    }

    private static SimulationReport play(String text, List<Modification> modifications) {
        return switch (CibReader.read(text, "test.xml")) {
            case ReadResult.Refused(var problems) -> throw new AssertionError(problems.toString());
            case ReadResult.Read(var cib) ->
                    Simulation.run(
                            new SimulationRequest(
                                    cib,
                                    SimulationRequest.Depth.EXECUTION,
                                    new SimulationRequest.EffectiveTime.OfDocument(),
                                    modifications,
                                    List.of(),
                                    Policy.PACEMAKER,
                                    NOW));
        };
    }

    private static Advisor advisor(Schedule plan) {
        var input = plan.input();
        return Advisor.of(
                Snapshot.ofSaved(input.cib(), input.now(), input.policy()).forecast(plan));
    }

    /// Asks every question there is.
    private static String askAll(SimulationReport story) {
        var advisor = advisor(story.schedule().orElseThrow());
        var impact = story.schedule().orElseThrow().impact();
        var resources = story.before().resources();
        var whys = resources.stream().flatMap(resource -> advisor.why(resource).stream()).toList();
        var whyNots =
                resources.stream()
                        .flatMap(resource ->
                                story.before().nodes().stream()
                                        .flatMap(node -> advisor.whyNot(resource, node).stream()))
                        .toList();
        return Json.write(
                ReportJson.data(
                        story,
                        List.of(
                                new Problem(
                                        "cib.xml",
                                        7,
                                        Problem.Severity.WARNING,
                                        "there is no node 'xen3'",
                                        "The location is ignored.",
                                        "")),
                        new Answers(
                                whys,
                                whyNots,
                                resources.stream()
                                        .flatMap(it ->
                                                advisor
                                                        .forecast()
                                                        .first()
                                                        .explanation()
                                                        .choices(it)
                                                        .stream())
                                        .toList(),
                                Optional.of(AdvisedImpact.of(impact, advisor)),
                                OperatorReasonText.NONE),
                        true));
    }

    private static void assertAsDocumented(SimulationReport story) throws IOException {
        var types = DocumentedTypes.read();
        assertEquals(
                List.of(),
                types.complaints(
                        assertDoesNotThrow(() -> JsonReader.read(askAll(story))), "document"));
    }

    @Test
    void anEmptiedHostIsReportedAsDocumented() throws IOException {
        assertAsDocumented(
                play("founding", new Modification.Standby("xen1", Modification.Switch.ON)));
    }

    @Test
    void anEmptiedHostOfALargerEstateIsReportedAsDocumented() throws IOException {
        assertAsDocumented(
                play("office", new Modification.Standby("kvm1", Modification.Switch.ON)));
    }

    @Test
    void aLargerEstateIsReportedAsDocumented() throws IOException {
        assertAsDocumented(play("office"));
    }

    @Test
    void everyKindOfResourceAndAFencingAreReportedAsDocumented() throws IOException {
        String dummy = "<primitive id='%s' class='ocf' provider='pacemaker' type='Dummy'/>";
        assertAsDocumented(
                play(
                        """
                        <cib validate-with='pacemaker-3.9' have-quorum='1' epoch='1' num_updates='0' admin_epoch='0'>
                        <configuration><crm_config/>
                        <nodes><node id='1' uname='a'/><node id='2' uname='b'/></nodes>
                        <resources><primitive id='device' class='stonith' type='fence_dummy'/>
                        <group id='pair'>%s%s</group><clone id='copies'>%s</clone>
                        <bundle id='box'><docker image='web:1' replicas='2'/></bundle></resources>
                        <constraints><rsc_location id='never' rsc='pair' node='a' score='-INFINITY'/>
                        <rsc_colocation id='with' rsc='copies' with-rsc='pair' score='INFINITY'/></constraints></configuration>
                        <status><node_state id='1' uname='a' in_ccm='true' crmd='online' join='member' expected='member'/>
                        <node_state id='2' uname='b' in_ccm='false' crmd='offline' join='member' expected='member'/></status></cib>
                        """
                                .formatted(
                                        dummy.formatted("one"),
                                        dummy.formatted("two"),
                                        dummy.formatted("copied")),
                        List.of()));
    }

    @Test
    void aPlanThatFallsShortIsReportedAsDocumented() throws IOException {
        var story =
                play(
                        """
                        <cib validate-with='pacemaker-3.9' have-quorum='1' epoch='1' num_updates='0' admin_epoch='0'>
                        <configuration><crm_config/><nodes><node id='1' uname='a'/></nodes>
                        <resources><bundle id='box'><docker image='web:1' replicas='101'/></bundle></resources>
                        <constraints/></configuration>
                        <status><node_state id='1' uname='a' in_ccm='true' crmd='online' join='member' expected='member'/>
                        </status></cib>
                        """,
                        List.of());
        assertTrue(
                askAll(story).contains("\"kind\": \"fewer-copies\""), "box asks for 101 replicas");
        assertAsDocumented(story);
    }

    @Test
    void theDocumentedExampleIsReal() throws IOException {
        var story = play("founding", new Modification.Standby("xen1", Modification.Switch.ON));
        var advisor = advisor(story.schedule().orElseThrow());
        var whyNot = advisor.whyNot("domU1", new NodeName("xen1")).orElseThrow();
        String output =
                Json.write(
                        ReportJson.data(
                                story,
                                List.of(),
                                new Answers(
                                        List.of(),
                                        List.of(whyNot),
                                        List.of(),
                                        Optional.empty(),
                                        OperatorReasonText.NONE),
                                false));
        var examples = examples(document());
        assertEquals(1, examples.size());
        assertTrue(output.contains(examples.getFirst()), output);
    }

    private static List<String> examples(String document) {
        var found = new ArrayList<String>();
        for (int from = document.indexOf("```json\n");
                from >= 0;
                from = document.indexOf("```json\n", from + 1)) {
            int begin = from + "```json\n".length();
            found.add(
                    document.substring(begin, document.indexOf("```", begin))
                            .lines()
                            .collect(Collectors.joining("\n")));
        }
        return found;
    }

    /// Names of record components are part of the output.
    @Test
    void everyObstacleIsDocumentedWithItsMembers() throws IOException {
        List<String> words = DocumentedTypes.read().words("obstacle");

        for (Class<?> obstacle : Reason.class.getPermittedSubclasses()) {
            assertDocumented(words, obstacle.getSimpleName());
            for (var member : obstacle.getRecordComponents())
                assertDocumented(words, member.getName());
        }
    }

    private static void assertDocumented(List<String> words, String name) {
        String written = AnswersJson.dashed(name);
        assertTrue(words.contains(written), () -> written + " is not documented");
    }
}
