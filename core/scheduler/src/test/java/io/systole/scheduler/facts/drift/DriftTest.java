package io.systole.scheduler.facts.drift;

import static io.systole.clusters.PastOperation.NO_PARAMETERS;
import static io.systole.clusters.PastOperation.op;
import static io.systole.clusters.SmallCluster.meta;
import static io.systole.clusters.SmallCluster.parameters;
import static io.systole.clusters.SmallCluster.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.clusters.PastOperation;
import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.scheduler.Stages;
import io.systole.scheduler.facts.drift.Drift.Secrets;
import java.util.List;
import org.junit.jupiter.api.Test;

/// `web` runs on xen1 when its configuration changes.
class DriftTest {
    private static final String PLAIN_MONITOR = "4811cef7f7f94e3a35a70be7916cb2fd";
    private static final String DELAY = "0830891652dabe627ca72b8e879199b1";

    private String parameters = "";
    private String operations = "<op id='m' name='monitor' interval='10s'/>";
    private String meta = "";
    private Secrets secrets = Secrets.MASKED;

    private Drift drift(PastOperation... entries) {
        String inside = meta + parameters + "<operations>" + operations + "</operations>";
        return drift(primitive("web", inside), entries);
    }

    private Drift drift(String resource, PastOperation... entries) {
        var situation =
                Stages.situation(
                        new SmallCluster("xen1").history("xen1", "web", entries).resource(resource),
                        Policy.PACEMAKER);
        return Drift.detect(situation, secrets);
    }

    private static List<String> kinds(Drift drift) {
        return drift.differences().stream()
                .map(difference -> difference.getClass().getSimpleName())
                .toList();
    }

    private static PastOperation start() {
        return op("start").call(2).with("op-digest", NO_PARAMETERS);
    }

    private static PastOperation monitor() {
        return op("monitor").every(10_000).call(3).with("op-digest", PLAIN_MONITOR);
    }

    private void setDelay() {
        parameters = parameters("web", "delay", "10s");
    }

    @Test
    void anUnchangedResourceIsLeftAlone() {
        assertEquals(List.of(), kinds(drift(start(), monitor())));
    }

    @Test
    void aChangedParameterNeedsARestartAndANewMonitor() {
        setDelay();
        assertEquals(List.of("RestartNeeded", "Reschedule"), kinds(drift(start(), monitor())));
    }

    @Test
    void aChangeThatNeedsNoRestartIsReloaded() {
        setDelay();
        var start =
                start().with("op-restart-digest", NO_PARAMETERS)
                        .with("op-force-restart", " state ");
        assertEquals(List.of("ReloadNeeded"), kinds(drift(start)));
    }

    @Test
    void aChangeThatNeedsARestartIsNotReloaded() {
        setDelay();
        var start =
                start().with("op-restart-digest", NO_PARAMETERS)
                        .with("op-force-restart", " delay ");
        assertEquals(List.of("RestartNeeded"), kinds(drift(start)));
    }

    @Test
    void aResourceThatIsStillStartingIsStoppedInsteadOfReloaded() {
        setDelay();
        var pending =
                op("start")
                        .pending()
                        .with("op-digest", NO_PARAMETERS)
                        .with("op-restart-digest", NO_PARAMETERS);
        assertEquals(
                List.of("StopNeeded"), kinds(drift(pending.with("op-force-restart", " state "))));
    }

    @Test
    void aMissingDigestCountsAsAChange() {
        assertEquals(List.of("RestartNeeded"), kinds(drift(op("start").call(2))));
    }

    @Test
    void aDifferenceOnlyInSecretsIsIgnoredInAMaskedDocument() {
        parameters = parameters("web", "password", "****", "delay", "10s");
        var start =
                start().with("op-secure-params", " password ")
                        .with("op-secure-digest", DELAY)
                        .with("crm_feature_set", "3.16.0");
        var masked = drift(start);
        assertEquals(List.of(), kinds(masked));
        assertEquals(1, masked.secretChanges().size());
        secrets = Secrets.KNOWN;
        assertEquals(List.of("RestartNeeded"), kinds(drift(start)));
    }

    @Test
    void aMonitorThatIsNoLongerConfiguredIsCancelled() {
        operations = "";
        var cancel = (Difference.Cancel) drift(start(), monitor()).differences().getFirst();
        assertEquals("3", cancel.callId());
        assertEquals(10_000, cancel.interval().millis());
    }

    @Test
    void aDisabledMonitorIsCancelledToo() {
        operations = "<op id='m' name='monitor' interval='10s' enabled='false'/>";
        assertEquals(List.of("Cancel"), kinds(drift(start(), monitor())));
    }

    @Test
    void inMaintenanceMonitorsAreCancelledAndNothingElseIsDone() {
        meta = meta("web", "maintenance", "true");
        var cancel = (Difference.Cancel) drift(start(), monitor()).differences().getFirst();
        assertEquals("maintenance mode", cancel.reason());
    }

    @Test
    void aChangedAgentStopsTheResourceAndDeletesItsHistory() {
        var drift =
                drift(
                        "<primitive id='web' class='ocf' provider='heartbeat' type='apache'/>",
                        start());
        assertEquals(List.of("AgentChanged", "CleanUp"), kinds(drift));
        assertTrue(drift.agentChanged(drift.differences().getFirst().resource()));
    }

    @Test
    void entriesBeforeTheLastStartAreIgnored() {
        setDelay();
        var current = op("start").call(9).with("op-digest", DELAY);
        assertEquals(List.of(), kinds(drift(current, monitor().call(3))));
    }

    @Test
    void aStoppedResourceIsIgnored() {
        setDelay();
        assertEquals(List.of(), kinds(drift(start(), op("stop").call(9))));
    }
}
