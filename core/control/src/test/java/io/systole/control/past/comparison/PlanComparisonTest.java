package io.systole.control.past.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PlanComparisonTest {
    @Test
    void monitorsInstanceNumbersAndTheOrderOfStepsAreNoDifference() {
        var one =
                plan(
                        step("stop", "disk:0", "a"),
                        step("stop", "disk:1", "b"),
                        step("monitor", "web", "a"));
        var other = plan(step("stop", "disk:0", "b"), step("stop", "disk", "a"));
        assertEquals(List.of(), PlanComparison.of(one, other).differences());
    }

    @Test
    void aRestartInPlaceOfALiveMigrationDisturbsAlthoughBothStop() {
        var leave =
                step("migrate_to", "web", "a")
                        .adding(Element.of("attributes", "CRM_meta_migrate_target", "b"));
        var comparison =
                PlanComparison.of(
                        plan(leave, step("stop", "web", "a")),
                        plan(step("start", "web", "b"), step("stop", "web", "a")));
        assertTrue(comparison.disturbs());
        assertEquals(
                "  web would be stopped on a and started on b, instead of migrated from a to b.",
                ComparisonText.render(comparison, "old", "new").lines().toList().getLast());
    }

    @Test
    void aStartAndAStopThatIsLeftOutDifferButDisturbNothing() {
        var comparison =
                PlanComparison.of(plan(step("stop", "db", "a")), plan(step("start", "web", "a")));
        assertEquals(
                List.of("db", "web"),
                comparison.differences().stream().map(PlanDifference::subject).toList());
        assertFalse(comparison.disturbs());
    }

    @Test
    void aFencingDisturbsItsHost() {
        var fencing =
                PlanComparison.of(
                                Plan.NOTHING,
                                plan(
                                        Element.of(
                                                "crm_event",
                                                "operation",
                                                "stonith",
                                                "on_node",
                                                "a")))
                        .differences()
                        .getFirst();
        assertEquals("a", fencing.subject());
        assertTrue(fencing.disturbs());
        assertFalse(fencing.concernsResource());
    }

    private static Element step(String task, String resource, String host) {
        return Element.of("rsc_op", "operation", task, "on_node", host)
                .adding(Element.of("primitive", "id", resource));
    }

    private static Plan plan(Element... steps) {
        return Plan.ofGraph(
                Element.of("transition_graph")
                        .withChildren(
                                Stream.of(steps)
                                        .map(step ->
                                                Element.of("synapse")
                                                        .adding(
                                                                Element.of("action_set")
                                                                        .adding(step)))
                                        .toList()));
    }
}
