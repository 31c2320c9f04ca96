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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A judge still catches a planted defect beside something that would excuse it only if it concerned the same resource.
@Tag("ci")
class NarrowExemptionsTest {
    enum Distraction {
        /// Capacities are declared, and ample.
        CAPACITIES,
        /// An unrelated resource is unmanaged.
        UNMANAGED,
        /// One of the hosts is drained.
        DRAINED,
        NONE
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    CAPACITIES | without RECOVER_BEFORE_MIGRATING | recovery-comes-before-a-requested-migration | s longer than in an idle cluster
                    CAPACITIES | without TRY_TARGETS_IN_TURN      | drain-tries-each-target | could leave its drained host, but stays
                    UNMANAGED  | without TRY_TARGETS_IN_TURN      | drain-tries-each-target | could leave its drained host, but stays
                    UNMANAGED  | without CHECK_ABSENT_GUESTS      | crash-is-noticed-at-once | waits for its monitor
                    UNMANAGED  | without RESTART_AFTER_BOOT       | dependant-restarts-after-a-lost-migration | but its dependant app has not
                    UNMANAGED  | misread app is-managed false     | vms-stop-and-return-with-the-cluster | outlives the shutdown
                    UNMANAGED  | misread app is-managed false     | host-is-empty-before-it-shuts-down | has shut down while app ran there
                    UNMANAGED  | overlook-losses                  | history-shows-the-loss-of-a-host | timeline
                    DRAINED    | misread app target-role Stopped  | vms-stop-and-return-with-the-cluster | does not return
                    NONE       | misread vm1 target-role Stopped  | vm-without-an-agent-on-any-open-host-stays-down | does not return
                    NONE       | misread app is-managed false     | kept-dependant-restarts-after-a-crash | but its dependant app has not
                    NONE       | without COUNT_MEASURED_MEMORY    | partner-is-recovered-where-both-fit | overfills
                    NONE       | without COUNT_MEASURED_MEMORY    | vm-leaves-one-that-it-excludes-for-a-host-with-memory | overfills
                    NONE       | misread vm10 priority 0          | role-moves-for-a-more-important-vm | left down
                    NONE       | misread vm62 priority 0          | shutdown-stops-a-vm-without-storage-while-storage-is-away | NEVER_WORSE
                    NONE       | misread vm18 priority 0          | cleaned-up-vm-takes-its-storage-from-a-drained-host | left down
                    NONE       | without RECOVER_BEFORE_MIGRATING | start-waits-for-an-optional-dependency | s longer than in an idle cluster
                    NONE       | without RECOVER_BEFORE_MIGRATING | recovery-comes-first-although-one-copy-is-behind | s longer than in an idle cluster
                    """)
    void aPlantedDefectIsCaughtBeside(
            Distraction distraction, String defect, String name, String finding)
            throws IOException {
        Path file = ScriptsTest.SCRIPTS.resolve(name + ".txt");
        Script script = distracted(Script.parse(Files.readString(file)), distraction);
        script.play();

        Script planted = withDefect(Event.parse(defect), script);
        String kind = assertThrows(Finding.class, planted::play).kind();
        assertTrue(kind.contains(finding), kind);
    }

    @Test
    void anUnsavedStateIsCaughtAfterARestore() throws IOException {
        Path file = ScriptsTest.SCRIPTS.resolve("state-is-current-after-an-earlier-restore.txt");
        Script planted =
                Script.parse(
                        Files.readString(file)
                                .replace(
                                        "manage-definitions",
                                        "manage-definitions\nplant inspects-nothing"));
        String kind = assertThrows(Finding.class, planted::judge).kind();
        assertTrue(kind.contains("outdated state"), kind);
    }

    /// A resource is misread only once it runs, or once a shutdown has stopped it.
    private static Script withDefect(Event defect, Script script) {
        if (defect.kind() != Event.Kind.MISREAD) return beginningWith(defect, script);
        var events = new ArrayList<>(script.events());
        List<Event.Kind> kinds = events.stream().map(Event::kind).toList();
        int down =
                kinds.indexOf(
                        kinds.contains(Event.Kind.CANCEL_SHUTDOWN)
                                ? Event.Kind.CANCEL_SHUTDOWN
                                : Event.Kind.BOOT);
        boolean keepsDown = defect.text(1).equals("target-role");
        events.add(keepsDown ? down : kinds.indexOf(Event.Kind.SETTLE) + 1, defect);
        return new Script(script.configuration(), script.pace(), events);
    }

    private static Script distracted(Script script, Distraction distraction) {
        Element cib = script.configuration();
        return switch (distraction) {
            case NONE -> script;
            case DRAINED -> beginningWith(Event.of(Event.Kind.DRAIN, "n1"), script);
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
