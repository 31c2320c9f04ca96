package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.assessment.status.HostStatus;
import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.workflow.FailedCheckNotes;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.Progress;
import io.systole.control.request.change.Request;
import io.systole.control.text.output.WhyReport;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.LiveScheduler;
import io.systole.transition.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// CIBs of a real cluster in which pg has migrated from kvm1 to kvm4, which lacks its XML.
class ReportedStatusTest {
    private static final NodeName SOURCE = new NodeName("kvm1");

    @Test
    void theSourceIsNotDrained() throws IOException {
        ClusterView view = view("unseen-on-target");
        var drain = Request.drain(SOURCE);

        assertInstanceOf(HostState.Blocked.class, view.host(SOURCE));
        assertFalse(status(view).hosts().stream().anyMatch(HostStatus::mayShutDown));
        assertInstanceOf(Progress.Blocked.class, drain.progress(view));
        assertEquals(ChangePlan.Verdict.BLOCKED, ChangePlan.of(view.snapshot(), drain).verdict());
    }

    @Test
    void theVmIsStillInDoubtAfterAnElection() throws IOException {
        PlacedResource pg =
                status(view("unseen-after-election")).resources().stream()
                        .filter(it -> it.id().equals("pg"))
                        .findFirst()
                        .orElseThrow();

        assertEquals(PlacedResource.State.UNKNOWN, pg.state());
        assertEquals(List.of(new NodeName("kvm4")), pg.hosts());
    }

    /// After a clean-up or a fencing kvm4 has only a plain probe, while the source still has its `migrate_to`.
    @Test
    void aPlainProbeOfTheTargetIsBelieved() throws IOException {
        assertStarts(it -> it.replace("1000019:1983059803:0", "19:1983059803:7"));
    }

    @Test
    void aLaterStopOnAThirdHostEndsTheDoubt() throws IOException {
        String stop =
                "<lrm_rsc_op id='pg_last_0' operation_key='pg_stop_0' operation='stop' call-id='99' rc-code='0' op-status='0'"
                        + " interval='0' last-rc-change='1798307190' transition-key='5:7:0:later'/>";
        assertStarts(it -> it.replaceFirst("<lrm_rsc_op [^>]*28:1983059768:7[^>]*>", stop));
    }

    private static void assertStarts(UnaryOperator<String> edit) throws IOException {
        var forecast = view("unseen-after-election", edit).snapshot().forecast();
        assertTrue(
                forecast.plans()
                        .flatMap(it -> it.graph().steps().stream())
                        .anyMatch(it -> it.key().equals("pg_start_0")));
    }

    private static ClusterStatus status(ClusterView view) {
        return ClusterStatus.of(view.snapshot(), view, Map.of());
    }

    /// Here the check of pg has failed after a migration, once with `on-change=keep` and once without.
    @ParameterizedTest
    @ValueSource(strings = {"failed-check-kept", "failed-check-shown"})
    void aFailedCheckIsShownAndNotCleared(String name) throws IOException {
        ClusterView view = view(name);
        var cluster = view.snapshot();
        var graph =
                LiveScheduler.decide(cluster.cib(), cluster.now(), Policy.CONTINUITY, 1, "3.16.1")
                        .graph();

        assertTrue(
                status(view)
                        .protection()
                        .sentence()
                        .startsWith(
                                "At risk: pg is unhealthy: its check has failed after its migration to kvm"));
        assertTrue(
                WhyReport.of(cluster, "pg")
                        .getFirst()
                        .because()
                        .getFirst()
                        .startsWith("pg is unhealthy"));
        assertEquals(
                List.of(),
                graph.steps().stream()
                        .filter(it -> it.resource().filter(vm -> vm.id().equals("pg")).isPresent())
                        .map(Step::operation)
                        .filter(it -> !it.equals(Task.MONITOR))
                        .toList());
        assertEquals(
                status(view).unhealthy(),
                FailedCheckNotes.noted(PendingChanges.due(view).orElseThrow()));
    }

    private static ClusterView view(String name) throws IOException {
        return view(name, UnaryOperator.identity());
    }

    private static ClusterView view(String name, UnaryOperator<String> edit) throws IOException {
        Path file =
                Path.of(
                        System.getProperty("systole.home", "../.."),
                        "app/cli/src/test/resources/reported/" + name + ".xml");
        var read = (ReadResult.Read) CibReader.read(edit.apply(Files.readString(file)), name);
        return ClusterView.of(
                read.cib().root(), Instant.ofEpochSecond(1798307196), Policy.CONTINUITY);
    }
}
