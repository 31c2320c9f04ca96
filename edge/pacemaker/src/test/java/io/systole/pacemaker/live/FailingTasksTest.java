package io.systole.pacemaker.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.assessment.risk.Assessment;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.ReportAttributes;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.report.RunCommandState;
import io.systole.control.cluster.report.TaskFailure;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.text.format.Display;
import io.systole.control.text.output.AnsiColors;
import io.systole.control.text.output.StatusTable;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs.Result;
import io.systole.pacemaker.tools.ToolException;
import java.io.StringReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FailingTasksTest {
    private static final NodeName HOST = new NodeName("kvm1");
    private static final String CIB =
            """
            <cib epoch="1" dc-uuid="1" have-quorum="1">
              <configuration><crm_config/><nodes><node id="1" uname="kvm1"/></nodes><resources/><constraints/></configuration>
              <status><node_state id="1" uname="kvm1" in_ccm="true" crmd="online" join="member" expected="member"/></status>
            </cib>
            """;
    private static final Element DOCUMENT =
            ((XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(new StringReader(CIB), "a test"))
                    .root();

    private final List<String> log = new ArrayList<>();
    private final FailingTasks tasks = new FailingTasks(log::add);
    private final TaskStatus history = tasks.task("history", "Written again.");
    private String attribute = "";
    private final Map<String, String> others = new HashMap<>();
    private int writes;
    private final PacemakerTools tools =
            new PacemakerTools((_, command) -> {
                if (command.contains("--update")) {
                    attribute = command.getLast();
                    writes++;
                }
                String value =
                        command.contains("systole-failures")
                                ? attribute
                                : others.getOrDefault(command.getLast(), "");
                return new Result(0, "name=\"a\" host=\"kvm1\" value=\"" + value + "\"", "");
            });

    private static List<TaskFailure> failures(
            PacemakerTools tools, Optional<String> connectionProblem) {
        return new ReportReader(tools, () -> Instant.ofEpochSecond(2000))
                .reports(DOCUMENT, connectionProblem)
                .failures();
    }

    private List<String> published() throws ToolException {
        tasks.publish(HOST, tools);
        return failures(tools, Optional.empty()).stream().map(TaskFailure::sentence).toList();
    }

    @Test
    void aHealthyHostWritesNothing() throws ToolException {
        history.succeeded();
        assertEquals(List.of(), published());
        assertEquals(0, writes);
        assertEquals(List.of(), log);
    }

    @Test
    void aFailureIsLoggedAndWrittenOnceAndWithdrawnAfterASuccess() throws ToolException {
        for (int attempt = 0; attempt < 3; attempt++) {
            history.failed("No \"space\" |\nleft.", "See df.");
            assertEquals(List.of("systoled on kvm1: No 'space' left. See df."), published());
        }
        assertEquals(1, writes);
        assertEquals(1, log.size());
        history.succeeded();
        assertEquals(List.of(), published());
        assertEquals("Written again.", log.getLast());
    }

    @Test
    void aRestartedDaemonWithdrawsOldEntries() throws ToolException {
        attribute = "load Unknown. => Wait.";
        assertEquals(List.of(), published());
    }

    @Test
    void aRestartedPacemakerGetsTheEntriesAgain() throws ToolException {
        history.failed("Full.", "See df.");
        tasks.task("load", "Measured again.").failed("Unknown.", "Start libvirt.");
        assertEquals(2, published().size());
        attribute = "";
        assertEquals(2, published().size());
    }

    @Test
    void theFailuresOfADaemonThatHasEndedAreMarked() throws ToolException {
        history.failed("Full.", "See df.");
        others.put("systole-ended", "1990");
        assertEquals(
                List.of(
                        "systoled on kvm1: It has ended; its other failures are from before that. Start it there: `systemctl start systoled`.",
                        "systoled on kvm1: Full. See df."),
                published());

        // The next run withdraws the attribute only after its first prechecks, which may hang.
        others.put("systole-load", "1995 1 2.00 1024 0.10 100");
        assertEquals(List.of("systoled on kvm1: Full. See df."), published());
    }

    @Test
    void theFailuresOfADaemonThatHasFallenSilentAreMarked() throws ToolException {
        tasks.task("load", "").failed("Unknown.", "Start libvirt.");
        others.put("systole-checks", "1500 0 b00t");
        assertEquals(1, published().size());
        others.put("systole-checks", "1000 0 b00t");
        assertTrue(published().getFirst().contains("may have ended"), published().toString());
    }

    @Test
    void aPacemakerThatCannotBeAskedIsAFailureToo() {
        var broken = new PacemakerTools((_, _) -> new Result(102, "", ""));
        assertEquals("reports", failures(broken, Optional.empty()).getFirst().task());
        assertEquals("connection", failures(tools, Optional.of("closed")).getFirst().task());
    }

    @Test
    void statusAndDoctorShowTheCauseAndTheNextStep() throws ToolException {
        history.failed("The disk is full.", "See df.");
        tasks.publish(HOST, tools);
        var reports =
                new DaemonReports(
                        Optional.empty(),
                        new Reported.Known<>(List.of()),
                        HostPrechecks.NONE,
                        ReportAttributes.NONE,
                        failures(tools, Optional.empty()),
                        RunCommandState.UNKNOWN);
        var snapshot = new Snapshot(DOCUMENT, Instant.EPOCH, _ -> Policy.CONTINUITY, reports);
        var view = ClusterView.of(snapshot);
        var status = ClusterStatus.of(snapshot, view, Map.of());
        String text = StatusTable.of(status, view, AnsiColors.NONE, Display.PORTABLE);
        assertTrue(text.contains("systoled on kvm1: The disk is full. See df."), text);

        assertTrue(
                Assessment.of(view).findings().stream()
                        .map(it -> it.what() + " " + it.why())
                        .anyMatch("systoled on kvm1: The disk is full. See df."::equals));
    }
}
