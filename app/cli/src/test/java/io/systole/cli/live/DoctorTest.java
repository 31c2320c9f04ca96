package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.quorum.Votes;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.simulated.Fault;
import io.systole.simulated.Faults;
import io.systole.simulated.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What `systole doctor` finds. Each test breaks one thing.
class DoctorTest extends SimulatedCommands {
    private void isFound(int exitCode, String sentence, String command) {
        assertEquals(exitCode, type("doctor --tool PACEMAKER"), () -> out + err);
        assertReported(sentence);
        assertReported("Next: " + command);
    }

    @Test
    void aHealthyClusterHasOnlyItsFencingToProve() {
        isFound(0, "Fencing of xen1 and xen2 has not been tested", "systole drain xen1 --plan");
        assertReported("`systole fence test xen1`");
        assertFalse(out.contains("Danger") || out.contains("Warning"), out);
    }

    @Test
    void whileAHostIsAskedAgainNobodySaysThatAllVmsRun() {
        cluster.resourceFaults().hangMonitor("domU1", 2);
        cluster.runTo(cluster.now().plusSeconds(20));
        type("doctor");
        assertReported("At risk: the monitor of domU1 has failed");
    }

    @Test
    void aFalseAlarmIsReportedForAWeek() {
        cluster.resourceFaults().falseAlarm("domU1");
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
    void theSettingsOfAGroupCountForItsVms() {
        Element meta =
                Element.of("meta_attributes", "id", "pair-meta")
                        .adding(
                                Element.of(
                                        "nvpair",
                                        "id",
                                        "pair-keep",
                                        "name",
                                        "on-change",
                                        "value",
                                        "keep"));
        cluster =
                started(document ->
                        document.changingChild(
                                "configuration",
                                configuration ->
                                        configuration
                                                .changingChild(
                                                        "constraints",
                                                        it -> it.withChildren(List.of()))
                                                .changingChild(
                                                        "resources",
                                                        resources -> {
                                                            Element group =
                                                                    Element.of(
                                                                                    "group", "id",
                                                                                    "pair")
                                                                            .adding(meta);
                                                            var others = new ArrayList<Element>();
                                                            for (Element it : resources.children())
                                                                if (it.id().startsWith("domU"))
                                                                    group = group.adding(it);
                                                                else others.add(it);
                                                            return resources
                                                                    .withChildren(others)
                                                                    .adding(group);
                                                        })));
        assertEquals(0, type("doctor"), () -> out + err);
        assertFalse(out.contains("on-change is not set"), out);
    }

    @ParameterizedTest
    @CsvSource({"20m, false", "110s, true"})
    void aMigrationIsComparedWithTheDefaultTimeoutOfOperations(String timeout, boolean isTight) {
        Element defaults =
                Element.of("op_defaults")
                        .adding(
                                Element.of("meta_attributes", "id", "operations")
                                        .adding(
                                                Element.of(
                                                        "nvpair", "id", "limit", "name", "timeout",
                                                        "value", timeout)));
        var isSlow = new AtomicBoolean(true);
        Faults slowMigration =
                (call, _) ->
                        Optional.<Fault>of(new Fault.Slow(Duration.ofMinutes(1)))
                                .filter(_ -> isSlow.get() && call.action().equals(Task.MIGRATE_TO));
        cluster =
                new SimulatedCluster(
                        withoutMigrateTo(cluster.document())
                                .changingChild("configuration", it -> it.adding(defaults)),
                        SimulatedCluster.Setup.usual(1).with(slowMigration));
        cluster.powerOn();
        cluster.runTo(cluster.now().plusSeconds(300));
        assertEquals(0, type("pin domU1 xen2"), () -> out + err);
        isSlow.set(false);
        assertEquals(0, type("pin domU1 xen1"), () -> out + err);
        type("doctor");
        assertFalse(out.contains("The last live migration"), out);
        assertEquals(isTight, out.contains("A live migration of domU1 took"), out);
    }

    private static Element withoutMigrateTo(Element element) {
        return element.withChildren(
                element.children().stream()
                        .filter(it -> !it.attribute("name", "").equals("migrate_to"))
                        .map(DoctorTest::withoutMigrateTo)
                        .toList());
    }

    @Test
    void withoutFencingVmsMayRunTwice() {
        cluster = started(document -> CibValues.withOption(document, "stonith-enabled", "false"));
        isFound(
                11,
                "Danger: Fencing is disabled.",
                "crm_attribute --type crm_config --name stonith-enabled --update true");
    }

    @Test
    void aVmThatMayNotMigrateLiveIsNamedWithTheSetting() {
        cluster = started(SimulatedCommands::withoutLiveMigration);
        isFound(
                10,
                "domU1 and domU2 may not migrate live",
                "crm_resource --resource domU1 --meta --set-parameter allow-migrate --parameter-value true");
    }

    @ParameterizedTest
    @CsvSource({
        "--p2p --tunnelled, A migration of domU1 can outlive its timeout",
        "--postcopy --postcopy-after-precopy, A fault during a migration can lose domU1",
        "--timeout 60 --timeout-postcopy, A fault during a migration can lose domU1"
    })
    void riskyMigrationOptionsAreNamed(String options, String sentence) {
        cluster =
                started(document ->
                        ResourceSettings.withParameter(
                                document, "domU1", "migrate_options", options));
        type("doctor");
        assertReported(sentence);
    }

    @Test
    void aVmThatOnlyOneHostMayRunIsADanger() {
        type("avoid domU2 xen1");
        isFound(11, "If xen2 is lost, domU2 will stay down.", "systole why-not domU2 xen1");
        assertReported("xen2 can NOT be emptied: domU2 stays there.");
        assertReported("domU2 avoids xen1, with no expiry.");
    }

    @Test
    void duringMaintenanceTheNextStepIsToEndIt() {
        type("drain xen2");
        isFound(11, "If xen1 is lost, domU1 and domU2 will stay down.", "systole undrain xen2");
        assertFalse(out.contains("can NOT be emptied"), out);
        assertReported("Work on a further host would not be free of outages now");
    }

    @Test
    void theReasonForARequestIsNoMistakeInTheConfiguration() {
        type("stop domU2 --reason restore");
        type("doctor");
        assertFalse(out.contains("mistake"), out);
    }

    @Test
    void optionsThatHurtOneDayAreNamed() {
        cluster = started(document -> CibValues.withOption(document, "no-quorum-policy", "ignore"));
        isFound(
                10,
                "The cluster ignores the loss of its quorum.",
                "crm_attribute --type crm_config --name no-quorum-policy --update freeze");
    }

    @Test
    void maintenanceModeIsTheOnlyFindingThatItAdds() {
        type("doctor");
        String before = out;
        cluster.change(
                cluster.document(),
                CibValues.withOption(cluster.document(), "maintenance-mode", "true"));
        cluster.runTo(cluster.now().plusSeconds(60));
        assertEquals(11, type("doctor"));
        assertEquals(
                List.of("Danger: The whole cluster is in maintenance mode."),
                out.lines()
                        .filter(it -> it.matches("\\d+\\. .*"))
                        .map(it -> it.split(" ", 2)[1])
                        .filter(it -> !before.contains(it))
                        .toList());
    }

    @Test
    void anInterruptedExchangeIsToBeFinishedAndItsMaintenanceModeNotEndedByHand() {
        cluster =
                started(document ->
                        CibValues.withOption(
                                CibValues.withOption(document, "maintenance-mode", "TRUE"),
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
        assertReported("\"severity\": \"advice\"");
    }

    private void change(String name, String value) {
        cluster.change(
                cluster.document(),
                ResourceSettings.withParameter(cluster.document(), "domU1", name, value));
        cluster.runTo(cluster.now().plusSeconds(120));
    }

    @Test
    void aVmWithRejectedParametersIsNamedWithTheWayOut() {
        cluster =
                started(document -> ResourceSettings.with(document, "domU1", "on-change", "keep"));
        change("migration_speed", "1G");
        for (String command : List.of("status", "why domU1")) {
            type(command);
            assertReported("agent fails with");
            assertReported("Correct the parameters");
        }
        assertEquals(11, type("cleanup domU1"));
        assertReported("then no clean-up is needed");
    }

    @Test
    void keepingAVmThatOverwritesItsDefinitionHasNoEffect() {
        cluster =
                started(document ->
                        ResourceSettings.withParameter(
                                document, "domU1", "save_config_on_stop", "true"));
        type("doctor");
        assertReported("Any change of a parameter reboots domU2 (");
        cluster.change(
                cluster.document(),
                ResourceSettings.with(cluster.document(), "domU1", "on-change", "keep"));
        type("doctor");
        assertReported("on-change=keep has no effect on domU1");
    }

    @Test
    void aMigrationCheckNeedsANewerPacemaker() {
        cluster =
                started(document ->
                        ResourceSettings.with(document, "domU1", "migration-check", "10"));
        cluster.change(
                cluster.document(),
                CibValues.withOption(cluster.document(), "dc-version", "2.1.2"));
        type("doctor");
        assertReported("migration-check has no effect on domU1");
    }

    @Test
    void twoHostsKeepIgnoringAQuorumThatALossWouldEnd() {
        cluster = started(document -> CibValues.withOption(document, "no-quorum-policy", "ignore"));
        var unknown = new Snapshot(cluster.document(), cluster.now(), _ -> Policy.CONTINUITY);
        var votes = Optional.of(Votes.oneEach(unknown.clusterNodes(), 2));
        for (boolean hasTwoNode : List.of(true, false))
            assertEquals(
                    hasTwoNode,
                    (hasTwoNode
                                    ? unknown.with(
                                            new DaemonReports(votes, List.of(), HostPrechecks.NONE))
                                    : unknown)
                            .advisor()
                            .confirm(it -> it.option("no-quorum-policy", "freeze"))
                            .isPresent());
    }
}
