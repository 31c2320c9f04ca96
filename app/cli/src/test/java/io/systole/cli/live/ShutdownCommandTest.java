package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cli.command.Failure;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.JobLimit;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.ShutdownSteps;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.simulated.SimulatedHost;
import io.systole.transition.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// In this cluster app needs db, db needs dns, and all VMs need the cloned store.
class ShutdownCommandTest extends TextbookCommands {
    @BeforeEach
    void onBattery() throws IOException {
        startReported("ups");
    }

    private List<Optional<NodeName>> places() {
        return cluster.resources().vms().stream().map(this::host).toList();
    }

    @Test
    void whatRanReturnsToItsHostWithoutACommand() {
        expect("stop wiki --yes", 0);
        var before = places();
        expect("shutdown --poweroff --yes", 0);
        assertTrue(
                out.matches("(?s).*app is stopped.*db is stopped.*dns is stopped.*")
                        && !out.contains("migrates"),
                out);
        pass(120);
        assertTrue(cluster.hosts().stream().noneMatch(SimulatedHost::isUp));
        for (SimulatedHost it : cluster.hosts().reversed()) {
            cluster.membership().boot(it.name());
            pass(120);
        }
        assertEquals(before, places());
        assertEquals(List.of(), cluster.fencings().orElse(List.of()));
    }

    @Test
    void aCancelStartsWhatRan() {
        var before = places();
        expect("shutdown --yes", 0, "Everything is stopped");
        type("doctor");
        assertReported("systole shutdown --cancel");
        assertNotReported("Danger");
        expect("shutdown --cancel", 0, "The cluster is in service.");
        assertEquals(before, places());
    }

    @Test
    void aBadOrImpossibleDeadlineChangesNothing() {
        Element before = cluster.document();
        expect("shutdown --yes --within soon", Failure.USAGE, "such as 90s or 10m");
        expect("shutdown --yes --within 10s", 12, "Allow at least that: systole shutdown --within");
        expect("shutdown", 11, "--yes");
        assertEquals(before, cluster.document());
    }

    @Test
    void busyHostsAreNotThrottledUntilTheShutdownEnds() {
        expect("shutdown --yes", 0);
        assertEquals(Optional.of("99999%"), CibValues.option(cluster.document(), "load-threshold"));
        expect("shutdown --cancel", 0);
        assertEquals(Optional.empty(), CibValues.option(cluster.document(), "load-threshold"));
        change(it -> CibValues.withOption(it, "load-threshold", "60%"));
        expect("shutdown --yes", 0, "load-threshold lets fewer stops run at a time");
        assertEquals(Optional.of("60%"), CibValues.option(cluster.document(), "load-threshold"));
    }

    @Test
    void aDeadlineCutsNeitherAnAgentThatWaitsLongerNorASave() {
        List<String> vms = cluster.resources().vms();
        change(it ->
                ResourceSettings.withParameter(
                        ResourceSettings.withParameter(it, vms.get(0), "shutdown_timeout", "300"),
                        vms.get(1),
                        "snapshot",
                        "/saved"));
        pass(300);
        var now = new Snapshot(cluster.document(), cluster.now(), _ -> Policy.CONTINUITY);
        var stops = new HashMap<String, Step>();
        for (Step it :
                ShutdownSteps.begun(
                                now, /* powersOff= */ false, Optional.of(Duration.ofSeconds(30)))
                        .schedule()
                        .graph()
                        .steps())
            if (it.operation().equals(Task.STOP))
                it.resource().ifPresent(name -> stops.put(name.id(), it));
        for (String vm : vms)
            assertEquals(
                    Optional.of(
                            vms.indexOf(vm) < 2
                                    ? Long.toString(now.observe().timeout(vm, Task.STOP).toMillis())
                                    : "30000"),
                    Objects.requireNonNull(stops.get(vm)).meta("timeout"),
                    vm);
    }

    @Test
    void stopsAreCountedByTheProcessorsOfDomain0() {
        String statistics = "cpu  1 2\ncpu0 1 2\nintr 5\n";
        assertEquals(2, JobLimit.of(statistics, "# PCMK_node_action_limit=9").jobs(0));
        assertEquals(5, JobLimit.of(statistics, "").jobs(5));
        assertEquals(3, JobLimit.of(statistics, "PCMK_node_action_limit=\"3\"").jobs(5));
    }

    @Test
    void thePlanOfADrainNamesALongStop() throws IOException {
        startReported("slow-shutdown");
        type("drain %s --plan".formatted(host("win").orElseThrow()));
        assertReported("The stop of win may take up to 45m");
    }

    @Test
    void aWaitOfTheAgentThatOutlastsTheStopIsNamed() {
        type("doctor");
        assertNotReported("shutdown_timeout");
        change(it -> ResourceSettings.withParameter(it, "db", "shutdown_timeout", "3600"));
        pass(300);
        type("doctor");
        assertReported("shutdown_timeout of db does not fit into the stop timeout");
    }
}
