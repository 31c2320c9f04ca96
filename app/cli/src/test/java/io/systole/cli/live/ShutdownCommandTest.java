package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cli.command.Failure;
import io.systole.model.NodeName;
import io.systole.simulated.SimulatedHost;
import java.io.IOException;
import java.util.List;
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
}
