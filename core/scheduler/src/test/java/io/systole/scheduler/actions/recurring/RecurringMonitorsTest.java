package io.systole.scheduler.actions.recurring;

import static io.systole.clusters.SmallCluster.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.clusters.SmallCluster;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.Sheet;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecurringMonitorsTest {
    private static List<String> planned(String operations) {
        var cluster = new SmallCluster("n1");
        cluster.resource(primitive("web", "<operations>" + operations + "</operations>"));
        var sheet = Sheet.of(cluster);

        RecurringMonitors.plan(sheet.planning(), (Primitive) sheet.resource("web"));
        return sheet.draft.actions().stream()
                .filter(Action::isRecurring)
                .map(Action::toString)
                .toList();
    }

    private static String op(String id, String name, String interval, String more) {
        return "<op id='%s' name='%s' interval='%s' %s/>".formatted(id, name, interval, more);
    }

    @Test
    void aStartedResourceIsMonitored() {
        assertEquals(List.of("web_monitor_10000 on n1"), planned(op("a", "monitor", "10s", "")));
    }

    @Test
    void ofTwoMonitorsWithTheSameIntervalNeitherRecurs() {
        String twice =
                op("a", "monitor", "10s", "timeout='5s'")
                        + op("b", "monitor", "10000ms", "timeout='9s'");
        assertEquals(
                List.of("web_monitor_5000 on n1"), planned(twice + op("c", "monitor", "5s", "")));
    }

    @Test
    void monitorsWithDifferentIntervalsBothRecur() {
        assertEquals(
                List.of("web_monitor_10000 on n1", "web_monitor_5000 on n1"),
                planned(op("a", "monitor", "10s", "") + op("b", "monitor", "5s", "")));
    }

    @Test
    void startsAndOperationsWithoutAnIntervalNeverRecur() {
        assertEquals(List.of(), planned(op("a", "start", "10s", "") + op("b", "monitor", "0", "")));
    }

    @Test
    void aDisabledMonitorDoesNotRecur() {
        assertEquals(List.of(), planned(op("a", "monitor", "10s", "enabled='false'")));
    }

    @Test
    void aMonitorForAnotherRoleWaitsForThatRole() {
        assertEquals(List.of(), planned(op("a", "monitor", "10s", "role='Promoted'")));
    }
}
