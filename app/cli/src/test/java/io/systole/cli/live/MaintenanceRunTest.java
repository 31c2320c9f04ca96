package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.MaintenanceRun.State;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What a maintenance run plans, what it asks about, and what commands report meanwhile.
@Tag("ci")
class MaintenanceRunTest extends TextbookCommands {
    @Test
    void thePlanCountsWhatAnEarlierHostHandsToALaterOne() {
        int exitCode = type("maintenance run kvm2 kvm1 kvm3 --plan");
        String plan = out;
        assertEquals(11, exitCode, plan);
        expect("maintenance run kvm2 kvm1 kvm3 --work true --yes", 0);
        long outages = stops("vip") + stops("proxy");
        assertEquals(4, outages);
        out = plan;
        assertReported("In total: 4 outages.");
    }

    @Test
    void resumeShowsThePlanAndAsksOnlyAboutWhatHasNoConsent() {
        expect("maintenance run kvm1 kvm2 --work false --yes", 1);
        expect("maintenance resume --work true", 0, "kvm2: ", "vip");
    }

    @Test
    void resumeAsksAboutARunWithoutRecordedConsent() {
        change(it -> MaintenanceRun.paused(MaintenanceRun.begin(it, List.of(KVM2))));
        expect("maintenance resume --work true", 11, "To accept the interruption of");
        assertEquals(0, stops("vip"));
        expect("maintenance resume --work true --yes", 0);
    }

    @Test
    void aRunPausesBeforeAnInterruptionThatWasNotInItsPlan() {
        expect("maintenance run kvm3 --no-wait", 0);
        change(SimulatedCommands::withoutLiveMigration);
        // Any command that waits takes the steps that are due.
        type("start web");
        assertFalse(Drain.isOn(cluster.document(), KVM3));
        expect("status", 0, "The run is paused: the drain of kvm3 would interrupt mail");
        expect("maintenance resume --work true", 11, "To accept the interruption of mail");
        assertEquals(0, stops("mail"));
        expect("maintenance resume --work true --yes", 0, "The maintenance run is complete.");
    }

    @Test
    void thePlansOfSkipAbortAndPauseChangeNothing() {
        expect("maintenance skip --plan", 1, "No maintenance run");
        expect("maintenance run kvm3 kvm1 --work false", 1);
        Element before = cluster.document();
        expect(
                "maintenance skip --plan",
                10,
                "kvm3: skipped",
                "mail",
                "kvm1: 1 resource moves live");
        expect("maintenance abort --plan", 10, "kvm1: skipped");
        expect("maintenance pause --plan", 10, "kvm1: paused");
        assertTrue(CibValues.hasSameConfiguration(before, cluster.document()));
    }

    @Test
    void endingTheDrainOfTheCurrentHostPausesTheRun() {
        expect("maintenance run kvm3 kvm1 --work true --timeout 2s", 75);
        expect("undrain kvm3", 0);
        assertEquals(
                List.of(State.SKIPPED, State.PAUSED),
                List.copyOf(MaintenanceRun.of(cluster.document()).values()));
    }

    @Test
    void aCommandDoesNotReportTheVmsOfAnother() {
        expect("migrate mail kvm2 --no-wait", 0);
        expect("migrate web kvm3", 0, "web has arrived on kvm3");
        assertNotReported("mail migrates from");
        assertNotReported("mail has arrived");
    }

    private long stops(String resource) {
        return cluster.running().counters(resource, cluster.now()).stops();
    }
}
