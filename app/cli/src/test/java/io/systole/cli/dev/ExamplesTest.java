package io.systole.cli.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.Policy;
import io.systole.scheduler.Scheduler;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The examples show what they were written to show, by either policy.
@Tag("ci")
class ExamplesTest {
    private final StringWriter text = new StringWriter();

    private MaintenanceSummary play(Example example, Policy policy) throws InterruptedException {
        Element document =
                CibValues.withOption(
                        Documents.read(example).root(), "scheduling-policy", policy.toString());
        return new DevSession(document, example.title(), new ClockSpeed.Max(), 1, _ -> {})
                .runDemo(new PlainView(new PrintWriter(text)));
    }

    @ParameterizedTest
    @MethodSource("io.systole.model.Policy#values")
    void theFoundingScenarioTakesFourMigrationsAndNoStop(Policy policy)
            throws InterruptedException {
        var result = play(Example.FOUNDING, policy);
        assertEquals(4, result.migrations(), text.toString());
        assertEquals(0, result.exitCode(), text.toString());
    }

    @Test
    void theFoundingScenarioGoesAsItWasTold() throws InterruptedException {
        play(Example.FOUNDING, Policy.CONTINUITY);
        var sentences =
                text.toString()
                        .lines()
                        .filter(line -> line.contains("domU") || line.contains("Work"))
                        .map(line -> line.substring(line.indexOf("  ") + 2))
                        .toList();
        assertEquals(
                List.of(
                        "domU1 is started on xen1.",
                        "domU2 is started on xen2.",
                        "domU2 migrates from xen2 to xen1.",
                        "domU2 has arrived on xen1.",
                        "Work on xen2 begins.",
                        "domU2 migrates from xen1 to xen2.",
                        "domU2 has arrived on xen2.",
                        "domU1 migrates from xen1 to xen2.",
                        "domU1 has arrived on xen2.",
                        "Work on xen1 begins.",
                        "domU1 migrates from xen2 to xen1.",
                        "domU1 has arrived on xen1."),
                sentences);
    }

    @Test
    void theOrderOfTheFoundingTextIsInTheDocumentToTheLetter() {
        Element order =
                Documents.read(Example.FOUNDING)
                        .root()
                        .selfAndDescendants()
                        .filter(element -> element.is("rsc_order"))
                        .findFirst()
                        .orElseThrow();
        assertEquals(
                "{first=domU1, id=someid, kind=Mandatory, symmetrical=true, then=domU2}",
                order.attributes().toString());
    }

    @Test
    void theOfficeIsEmptiedHostByHostAndNoMachineStops() throws InterruptedException {
        var result = play(Example.OFFICE, Policy.CONTINUITY);
        assertEquals(0, result.stops(), text.toString());
        assertEquals(42, result.migrations(), text.toString());
        assertEquals(0, result.exitCode(), text.toString());
    }

    @Test
    void theStatusInTheExamplesIsThatOfAClusterAtRest() {
        for (Example example : Example.values()) {
            var schedule =
                    Scheduler.schedule(
                            Documents.read(example),
                            Instant.parse("2026-01-05T09:00:00Z"),
                            Policy.PACEMAKER);
            assertFalse(schedule.graph().hasWork(), () -> example + " has something to do");
        }
    }

    @Test
    void theStatusThatIsPlayedIsThatOfAClusterAtRestToTheStockSchedulerToo() {
        var dev = new DevCluster(Documents.read(Example.OFFICE).root(), 1);
        do dev.step();
        while (!dev.isIdle());
        var cib = CibReader.fromTree(dev.cluster().document());
        assertFalse(Scheduler.schedule(cib, dev.now(), Policy.PACEMAKER).graph().hasWork());
    }
}
