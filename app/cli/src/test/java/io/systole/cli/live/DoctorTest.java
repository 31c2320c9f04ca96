package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.control.CibDocument;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// What `systole doctor` finds. Each test breaks one thing.
class DoctorTest extends RehearsedCommands {
    private void isFound(int exitCode, String sentence, String command) {
        assertEquals(exitCode, type("doctor"), () -> out + err);
        assertTold(sentence);
        assertTold("Next: " + command);
    }

    @Test
    void aHealthyClusterHasOnlyItsFencingToProve() {
        isFound(
                0,
                "Nothing shows that xen1 and xen2 can be fenced",
                "systole drain xen1 && systole fence test xen1 && systole undrain xen1");
        assertFalse(out.contains("Danger") || out.contains("Warning"), out);
    }

    @Test
    void whileAHostIsAskedAgainNobodySaysThatAllVmsRun() {
        cluster.hangMonitor("domU1", 2);
        cluster.runTo(cluster.now().plusSeconds(20));
        type("doctor");
        assertTold("At risk: the monitor of domU1 has failed");
    }

    @Test
    void aFalseAlarmIsToldForAWeek() {
        cluster.falseAlarm("domU1");
        cluster.runTo(cluster.now().plusSeconds(3600));
        isFound(
                0,
                "The monitor of domU1 has raised a false alarm on xen1.",
                "systole history domU1");
        cluster.runTo(cluster.now().plus(Duration.ofDays(7)));
        type("doctor");
        assertFalse(out.contains("alarm"), out);
    }

    @Test
    void withoutFencingVmsMayRunTwice() {
        cluster = started(document -> CibDocument.withOption(document, "stonith-enabled", "false"));
        isFound(
                11,
                "Danger: Fencing is switched off.",
                "crm_attribute --type crm_config --name stonith-enabled --update true");
    }

    @Test
    void aVmThatMayNotMigrateLiveIsNamedWithTheSetting() {
        cluster = started(RehearsedCommands::withoutLiveMigration);
        isFound(
                10,
                "domU1 and domU2 may not migrate live",
                "crm_resource --resource domU1 --meta --set-parameter allow-migrate --parameter-value true");
    }

    @Test
    void aVmThatOnlyOneHostMayRunIsADanger() {
        type("avoid domU2 xen1");
        isFound(11, "If xen2 is lost, domU2 will stay down.", "systole why-not domU2 xen1");
        assertTold("xen2 can NOT be emptied: domU2 stays there.");
        assertTold("domU2 avoids xen1, without an end.");
    }

    @Test
    void duringMaintenanceTheNextStepIsToEndIt() {
        type("drain xen2");
        isFound(11, "If xen1 is lost, domU1 and domU2 will stay down.", "systole undrain xen2");
        assertFalse(out.contains("can NOT be emptied"), out);
    }

    @Test
    void theReasonForARequestIsNoMistakeInTheConfiguration() {
        type("stop domU2 --reason restore");
        type("doctor");
        assertFalse(out.contains("mistake"), out);
    }

    @Test
    void optionsThatHurtOneDayAreNamed() {
        cluster =
                started(document -> CibDocument.withOption(document, "no-quorum-policy", "ignore"));
        isFound(
                11,
                "The cluster ignores the loss of its quorum.",
                "crm_attribute --type crm_config --name no-quorum-policy --update freeze");
    }

    @Test
    void anInterruptedExchangeIsToBeFinishedAndItsMaintenanceModeNotEndedByHand() {
        cluster =
                started(document ->
                        CibDocument.withOption(
                                CibDocument.withOption(document, "maintenance-mode", "TRUE"),
                                "systole-exchange",
                                "xen2 false"));
        isFound(
                11,
                "The exchange of the scheduler on xen2 is not finished.",
                "ssh xen2 systole scheduler finish");
        assertFalse(out.contains("maintenance-mode --delete") || out.contains("mistake"), out);
    }

    @Test
    void programsGetTheFindingsAsData() {
        assertEquals(0, type("doctor -o json"));
        assertTold("\"severity\": \"advice\"");
    }
}
