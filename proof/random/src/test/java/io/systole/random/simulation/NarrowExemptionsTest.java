package io.systole.random.simulation;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A judge still catches a planted defect beside something that would excuse it only if it concerned the same resource.
class NarrowExemptionsTest {
    enum Distraction {
        /// Capacities are declared, and ample.
        CAPACITIES,
        /// An unrelated resource is unmanaged.
        UNMANAGED,
        NONE
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    CAPACITIES   | RECOVER_BEFORE_MIGRATING | recovery-comes-before-a-requested-migration | s longer than in an idle cluster
                    CAPACITIES   | TRY_TARGETS_IN_TURN      | drain-tries-each-target | could leave its drained host, but stays
                    UNMANAGED    | TRY_TARGETS_IN_TURN      | drain-tries-each-target | could leave its drained host, but stays
                    UNMANAGED    | CHECK_ABSENT_GUESTS      | crash-is-noticed-at-once | waits for its monitor
                    UNMANAGED    | RESTART_AFTER_BOOT       | dependant-restarts-after-a-lost-migration | but its dependant app has not
                    NONE         | RECOVER_BEFORE_MIGRATING | start-waits-for-an-optional-dependency | s longer than in an idle cluster
                    """)
    void aPlantedDefectIsCaughtBeside(
            Distraction distraction, String behavior, String name, String finding)
            throws IOException {
        Path file = ScriptsTest.SCRIPTS.resolve(name + ".txt");
        Script script = distracted(Script.parse(Files.readString(file)), distraction);
        script.play();

        Script planted = beginningWith(Event.of(Event.Kind.WITHOUT, behavior), script);
        String kind = assertThrows(Finding.class, planted::play).kind();
        assertTrue(kind.contains(finding), kind);
    }

    private static Script distracted(Script script, Distraction distraction) {
        Element cib = script.configuration();
        return switch (distraction) {
            case NONE -> script;
            case CAPACITIES ->
                    with(
                            CibValues.withOption(
                                    withMemory(cib), "placement-strategy", "utilization"),
                            script);
            case UNMANAGED ->
                    beginningWith(
                            Event.of(Event.Kind.UNMANAGE, "other"), with(withOther(cib), script));
        };
    }

    private static Script with(Element configuration, Script script) {
        return new Script(configuration, script.pace(), script.events());
    }

    private static Script beginningWith(Event first, Script script) {
        var events = new ArrayList<>(List.of(first));
        events.addAll(script.events());
        return new Script(script.configuration(), script.pace(), events);
    }

    private static Element withOther(Element element) {
        return element.is("resources")
                ? element.adding(
                        Element.of("primitive", "id", "other", "class", "ocf")
                                .with("provider", "heartbeat")
                                .with("type", "Dummy"))
                : element.withChildren(
                        element.children().stream().map(NarrowExemptionsTest::withOther).toList());
    }

    private static Element withMemory(Element element) {
        if (!element.is("node") && !element.is("primitive"))
            return element.withChildren(
                    element.children().stream().map(NarrowExemptionsTest::withMemory).toList());
        String id = "room-" + element.id();
        return element.adding(
                Element.of("utilization", "id", id)
                        .adding(
                                Element.pair(
                                        id + "-memory",
                                        "memory",
                                        element.is("node") ? "100" : "1")));
    }
}
