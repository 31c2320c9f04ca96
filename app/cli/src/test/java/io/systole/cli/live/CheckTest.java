package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.cli.Output;
import io.systole.cli.dev.SimulatedClusterTime;
import io.systole.control.Cluster;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.control.cluster.workflow.EarlierConfiguration;
import io.systole.control.cluster.workflow.FailedCheckNotes;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.past.history.CibUpdate;
import io.systole.control.past.history.ClusterHistory;
import io.systole.control.past.history.JournalEntry;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.model.Policy;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// domU1 is a database, and domU2 depends on it.
@Tag("ci")
class CheckTest extends SimulatedCommands {
    private static final String UNHEALTHY =
            "domU1 is unhealthy: its check has failed after its migration to xen2 (tcp://db:3306: Connection refused)";

    private void expect(int exitCode, String command) {
        assertEquals(exitCode, type(command), () -> command + "\n" + out + err);
    }

    private void pass(int minutes) {
        cluster.runTo(cluster.now().plus(Duration.ofMinutes(minutes)));
    }

    private void meta(String name, String value) {
        cluster.change(
                cluster.document(),
                ResourceSettings.with(cluster.document(), "domU1", name, value));
    }

    private void loseServiceInMigration() {
        meta("resource-stickiness", "200");
        expect(0, "check domU1 tcp://db:3306");
        cluster.services().killInMigration("domU1");
    }

    private boolean isUnhealthy() {
        type("status");
        return out.startsWith("At risk: domU1 is unhealthy");
    }

    @Test
    void aCheckIsSetChangedAndRemovedWithoutARestart() {
        Element before = cluster.document();
        expect(10, "check domU1 tcp://db:3306 --plan");
        assertEquals(before, cluster.document());
        expect(0, "check domU1 tcp://db:3306");
        expect(0, "check domU1 tcp://db:3306 --plan");
        expect(0, "check domU1 https://db/up?a=1&b=2 --timeout 5m");
        assertEquals(
                Optional.of(
                        new CheckSettings(
                                "https://db/up?a=1&b=2",
                                Duration.ofMinutes(5),
                                Optional.of(Duration.ofSeconds(10)),
                                Optional.empty(),
                                Optional.empty())),
                CheckSettings.of(cluster.document(), "domU1"));
        type("doctor");
        assertFalse(out.contains("domU1 does not work"), out);
        expect(0, "check domU1 --remove");
        assertFalse(cluster.document().toString().contains(CheckSettings.SCRIPT));
        assertNothingStopped();
    }

    @Test
    void aCheckIsRunWhenItIsSetAndOnRequest() {
        expect(0, "check domU1 tcp://db:3306");
        assertReported("The check tcp://db:3306 passes on xen1.");
        cluster.services().breakDown("domU1");
        expect(14, "check domU1 tcp://db:3307");
        expect(14, "check domU1");
        assertReported("its check has failed on xen1 (tcp://db:3307: Connection refused)");
        assertTrue(isUnhealthy(), out);
        cluster.services().repair("domU1");
        expect(0, "check domU1");
        assertFalse(isUnhealthy(), out);
        expect(0, "stop domU1 --yes");
        expect(69, "check domU1");
    }

    @Test
    void aRestartThatTheCheckWouldCauseNeedsConsent() {
        meta("on-change", "restart");
        expect(11, "check domU1 tcp://db:3306");
        assertNothingStopped();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "db:3306",
                "tcp://db",
                "tcp://db:0",
                "tcp://db:70000",
                "tcp://$(reboot):1",
                "tcp://-x:1",
                "ftp://db/",
                "http://",
                "http://me:secret@db/",
                "agent:bin/up",
                "agent:/bin/'up'",
                "tcp://db:1 --timeout 0",
                "tcp://db:1 --timeout soon",
                "tcp://db:1 --remove",
                ""
            })
    void aMalformedCheckChangesNothing(String words) {
        Element before = cluster.document();
        expect(64, "check domU1 " + words);
        assertFalse(err.contains("secret"), err);
        assertEquals(before, cluster.document());
    }

    @Test
    void aCheckThatCouldNotWorkIsRefused() {
        expect(12, "check domU1 agent");
        assertTrue(Output.shows(err, "has no QEMU guest agent"), err);
        cluster = started(it -> it, _ -> {});
        expect(12, "check domU1 tcp://db:3306");
        assertTrue(Output.shows(err, "systoled has not reported on xen1 and xen2"), err);
    }

    /// How long domU2 has waited after the start of domU1 began.
    private Duration waitAfterLoss() {
        cluster.membership().breakDown(XEN1);
        while (cluster.host(XEN2).calls().stream()
                .noneMatch(it -> it.call().resource().equals("domU1"))) cluster.step();
        Instant began = cluster.now();
        int starts = cluster.running().counters("domU2", began).starts();
        while (cluster.running().counters("domU2", began).starts() == starts) cluster.step();
        return Duration.between(began, cluster.now());
    }

    @Test
    void aDependantStartsWhenTheServiceAnswers() {
        expect(0, "check domU1 tcp://db:3306");
        assertEquals(21, waitAfterLoss().toSeconds());
        assertFalse(isUnhealthy(), out);
    }

    @Test
    void aServiceThatNeverAnswersDelaysItsDependantUntilTheTimeoutAndIsReported() {
        expect(0, "check domU1 tcp://db:3306 --timeout 5m");
        cluster.services().breakDown("domU1");
        assertEquals(306, waitAfterLoss().toSeconds());
        type("why domU1");
        assertReported("domU1 is unhealthy: its check has failed after its start on xen2");
        assertEquals(2, cluster.running().counters("domU1", cluster.now()).starts());
    }

    @ParameterizedTest
    @ValueSource(strings = {"drain xen1", "migrate domU1 xen2"})
    void aServiceThatDiesInAMigrationIsReportedEverywhere(String command) {
        var entries = new ArrayList<JournalEntry>();
        cluster.watch(it ->
                entries.add(new JournalEntry(cluster.now(), new CibUpdate(it, Optional.empty()))));
        loseServiceInMigration();
        expect(14, command);
        assertReported(UNHEALTHY + ". Repair the service in the guest.");
        expect(14, command);
        pass(60);
        assertTrue(isUnhealthy(), out);
        for (String question : List.of("status", "why domU1", "doctor")) {
            type(question);
            assertReported(UNHEALTHY);
        }
        expect(14, "wait");
        assertReported(UNHEALTHY);
        type("status -o json");
        assertTrue(out.matches("(?s).*\"state\" *: *\"unhealthy\".*"), out);
        assertEquals(
                List.of(UNHEALTHY),
                ClusterHistory.of(entries).failedChecks().stream()
                        .map(FailedCheck::describe)
                        .toList());
        assertNothingStopped();
    }

    @Test
    void aDrainStillMovesAnUnhealthyVm() {
        loseServiceInMigration();
        expect(14, "migrate domU1 xen2");
        expect(0, "pin domU1 xen2");
        expect(14, "drain xen2 --yes");
        assertEquals(Optional.of(XEN1), host("domU1"));
        assertNothingStopped();
    }

    @Test
    void theReportEndsWhenTheCheckPasses() {
        loseServiceInMigration();
        expect(14, "drain xen1");
        cluster.services().repair("domU1");
        pass(1);
        assertFalse(isUnhealthy(), out);
        expect(0, "undrain xen1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cleanup domU1", "restart domU1 --yes", "check domU1 --remove"})
    void anOperatorEndsTheReport(String command) {
        loseServiceInMigration();
        expect(14, "drain xen1");
        expect(0, command);
        pass(5);
        assertFalse(isUnhealthy(), out);
    }

    /// Pacemaker sets `last-lrm-refresh` shortly after a clean-up.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCleanUpSucceedsThoughPacemakerChangesTheConfigurationMeanwhile(boolean wasUnhealthy) {
        loseServiceInMigration();
        if (wasUnhealthy) expect(14, "drain xen1");
        cluster.cleanUp("domU1");
        InvocationHandler overtaken =
                (_, method, arguments) -> {
                    Element now = cluster.document();
                    if (method.getName().equals("change"))
                        cluster.change(now, CibValues.withOption(now, "last-lrm-refresh", "1"));
                    return method.invoke(cluster, arguments);
                };
        var port =
                (Cluster)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {Cluster.class},
                                overtaken);
        var operated =
                new OperatedCluster(
                        port, new SimulatedClusterTime(cluster), _ -> Policy.CONTINUITY);
        assertEquals(ClusterReply.accepted(), operated.dismissFailedChecks("domU1"));
        assertEquals(List.of(), FailedCheckNotes.noted(cluster.document()));
    }

    @Test
    void aRollbackNeitherEndsNorRevivesAReport() {
        loseServiceInMigration();
        Element well = cluster.document();
        expect(14, "drain xen1");
        Element ill = cluster.document();
        assertEquals(
                FailedCheckNotes.noted(ill),
                FailedCheckNotes.noted(EarlierConfiguration.restored(ill, well)));
        assertEquals(List.of(), FailedCheckNotes.noted(EarlierConfiguration.restored(well, ill)));
    }

    @Test
    void aConfiguredRestartIsExplained() {
        meta("on-migration-check-fail", "restart");
        loseServiceInMigration();
        expect(14, "drain xen1");
        assertReported(
                "domU1 was restarted after it became unhealthy: its check has failed after its migration to xen2");
        assertFalse(isUnhealthy(), out);
    }

    @Test
    void aMaintenanceRunPausesBeforeTheWorkUntilItIsResumed() {
        loseServiceInMigration();
        expect(14, "maintenance run xen1 xen2 --work false");
        assertReported("The run is paused, because domU1 became unhealthy.");
        assertReported(UNHEALTHY);
        pass(30);
        assertEquals(
                List.of(MaintenanceRun.State.DRAINING, MaintenanceRun.State.PAUSED),
                List.copyOf(MaintenanceRun.of(cluster.document()).values()));
        assertFalse(Drain.isOn(cluster.document(), XEN2));

        expect(14, "maintenance resume --work true");
        assertReported("The maintenance run is complete.");
        assertNothingStopped();
    }

    /// With a script of the administrator's own, only the history has the failure at first.
    @ParameterizedTest
    @ValueSource(strings = {"/bin/own", CheckSettings.SCRIPT})
    void aFailedMigrationCheckOutlastsTheOtherOptions(String script) {
        meta("on-change", "keep");
        meta("migration-check", "20");
        meta("failure-timeout", "60s");
        cluster.change(
                cluster.document(),
                ResourceSettings.withParameter(
                        cluster.document(), "domU1", "monitor_scripts", script));
        pass(1);
        cluster.services().killInMigration("domU1");
        expect(14, "drain xen1");
        cluster.change(
                cluster.document(),
                ResourceSettings.withParameter(
                        cluster.document(), "domU1", "shutdown_timeout", "9"));
        pass(5);
        cluster.resourceFaults().falseAlarm("domU1");
        pass(5);
        cluster.membership().killController(XEN2);
        pass(5);
        assertTrue(isUnhealthy(), out);
        assertNothingStopped();

        cluster.services().repair("domU1");
        expect(0, "undrain xen1");
        pass(1);
        assertFalse(isUnhealthy(), out);
        assertEquals(List.of(), FailedCheckNotes.noted(cluster.document()));
    }

    @Test
    void aCheckThatDoesNotReachItsGuestNamesMacvtap() {
        String note = cluster.now().getEpochSecond() + " xen1 other failed ";
        String hint = "A host can't reach its own guests through macvtap";
        for (String output :
                List.of("tcp://db:3306: No route to host", "https://db/up: no answer in 10 s")) {
            meta("systole-unhealthy", note + output);
            type("doctor");
            assertReported(hint);
        }
        for (String output :
                List.of(
                        "tcp://db:3306: Connection refused",
                        "http://db/: HTTP status 500",
                        "agent: no answer in 10 s")) {
            meta("systole-unhealthy", note + output);
            type("doctor");
            assertReported("Repair the service");
            assertFalse(Output.shows(out, hint), out);
        }
    }
}
