package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cli.command.CommandGroups;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.text.format.Display;
import io.systole.control.text.format.WrappedText;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Tool;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// Small things that an administrator meets every day.
class EverydayDetailsTest extends SimulatedCommands {
    @Test
    void aVmThatIsLeavingCanBeSentBack() {
        cluster.change(
                cluster.document(),
                ResourceSettings.with(cluster.document(), "domU1", "resource-stickiness", "1000"));
        assertEquals(0, type("migrate domU1 xen2 --no-wait"), () -> out + err);
        assertEquals(0, type("migrate domU1 xen1"), () -> out + err);
        assertReported("domU1 is leaving xen1");
        assertEquals(Optional.of(new NodeName("xen1")), host("domU1"));
    }

    @Test
    void whatOnlyRestartsIsNotLostWithAHost() {
        assertEquals(11, type("fence xen1 --plan"), () -> out + err);
        assertReported(
                "domU1 is lost with xen1 and starts again on xen2. domU2 stops on xen2 and starts again there.");
    }

    @Test
    void cleanupAcceptsTheOptionsOfOtherChanges() {
        assertEquals(0, type("cleanup domU1 --timeout 90s --no-wait"), () -> out + err);
    }

    @Test
    void anUndrainThatLeavesTheVmsSaysWhyOneReturnsAnyway() {
        type("drain xen1");
        assertEquals(0, type("undrain xen1 --stay --no-wait"), () -> out + err);
        assertReported("--stay can't keep domU1 away");
        assertFalse(
                out.contains("continue to move back") || out.contains("stay where they are"), out);
    }

    @Test
    void aHostWithPacemakersSchedulerIsARisk() {
        var reports =
                new DaemonReports(
                        Optional.empty(),
                        List.of(),
                        new HostPrechecks(List.of(), Map.of(), List.of(new NodeName("xen1"))));
        var snapshot =
                new Snapshot(cluster.document(), cluster.now(), _ -> Policy.CONTINUITY, reports);
        String verdict =
                ClusterStatus.of(snapshot, ClusterView.of(snapshot), Map.of())
                        .protection()
                        .sentence();
        assertTrue(verdict.startsWith("At risk: Pacemaker's own scheduler runs on xen2"), verdict);
    }

    @Test
    void timesAreLocalAndStayOnOneLine() {
        var display =
                new Display(24, Tool.PCS, true, false, Optional.of(ZoneId.of("Europe/Berlin")));
        assertEquals(
                "Next attempt at\n  2026-12-25 19:42:52:\n  `systole cleanup web xen1`\n",
                new WrappedText(display)
                        .paragraph(
                                "Next attempt at 2026-12-25T18:42:52Z: `systole cleanup web xen1`")
                        .toString());
    }

    @Test
    void theHelpListsEveryCommandInAGroup() {
        var help = new StringWriter();
        var line = new CommandLine(CommandSpec.create());
        ClusterCommands.all().values().forEach(it -> line.addSubcommand(it.get()));
        CommandGroups.use(line);
        line.usage(new PrintWriter(help));
        for (String name : line.getSubcommands().keySet())
            assertTrue(help.toString().contains("\n  " + name + " "), name);
    }
}
