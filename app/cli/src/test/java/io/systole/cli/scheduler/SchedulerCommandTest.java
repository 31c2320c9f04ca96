package io.systole.cli.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cli.command.Failure;
import io.systole.cli.command.PolicyConverter;
import io.systole.model.Policy;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.Programs.Result;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class SchedulerCommandTest {
    /// Systole on xen1, which is the DC; Pacemaker's own scheduler on xen2.
    private static final Programs MIXED =
            (_, command) ->
                    switch (command.getFirst()) {
                        case "crm_mon" ->
                                said(
                                        "<r><nodes><node name='xen1' online='true' is_dc='true'/><node name='xen2' online='true'/></nodes></r>");
                        case "attrd_updater" ->
                                said("name=\"systole-scheduler\" host=\"xen1\" value=\"1.0\"");
                        case "cibadmin" ->
                                said(
                                        "<cib validate-with='pacemaker-3.9'><configuration><crm_config/></configuration><status/></cib>");
                        default -> new Result(105, "", "no such option");
                    };

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void statusNamesTheSchedulerOfEachHostAndWhatComesNext() {
        assertEquals(0, run(MIXED, "status"));
        assertEquals(
                """
                Systole decides, by the policy pacemaker.

                HOST  SCHEDULER
                xen1  Systole 1.0 (DC)
                xen2  Pacemaker's own

                Both kinds are in use, and the one of the DC decides. Next: `systole scheduler use systole` on xen2.
                """,
                out.toString());
    }

    @Test
    void scriptsGetTheSameAsData() {
        assertEquals(0, run(MIXED, "status", "-o", "json"));
        for (String field :
                List.of(
                        "'policy': 'pacemaker'",
                        "'dc': 'xen1'",
                        "'hosts': [",
                        "'name': 'xen2'",
                        "'scheduler': 'stock'",
                        "'version': '1.0'"))
            assertTrue(out.toString().contains(field.replace('\'', '"')), out.toString());
    }

    @Test
    void aFailedSelfTestSaysThatNothingHasBeenChanged() {
        Programs slow =
                (_, command) ->
                        switch (command.getLast()) {
                            case "which" -> said("stock");
                            case "runs" -> said("no");
                            case "try" -> new Result(75, "", "It has not answered.");
                            default -> new Result(102, "", "not connected");
                        };
        assertEquals(75, run(slow, "use", "systole"));
        assertEquals(
                "Systole's scheduler has failed its self-test on this host. It has not answered. Nothing has been changed.",
                err.toString().strip().replaceAll("\\s+", " "));
    }

    @Test
    void aRefusalChangesNothingAndNamesTheHost() {
        assertEquals(12, run(MIXED, "policy", "continuity"));
        assertTrue(err.toString().contains("xen2"), err.toString());
        assertTrue(err.toString().contains("Nothing has been changed."), err.toString());
    }

    @Test
    void theReasonForAnotherPolicyIsNotedInTheCluster() {
        var commands = new ArrayList<String>();
        Programs systoleOnly =
                (limit, command) -> {
                    commands.add(String.join(" ", command));
                    boolean isChange = command.contains("--update");
                    return isChange
                            ? said("")
                            : command.getFirst().equals("crm_mon")
                                    ? said(
                                            "<r><nodes><node name='xen1' online='true'/></nodes></r>")
                                    : MIXED.run(limit, command);
                };
        assertEquals(0, run(systoleOnly, "policy", "continuity", "--reason", "no more outages"));
        assertTrue(
                commands.getLast().endsWith("--name systole-reason --update no more outages"),
                commands::toString);
    }

    @Test
    void withoutAClusterItSaysWhatToDo() {
        assertEquals(69, run((_, _) -> new Result(102, "", "not connected"), "status"));
        assertTrue(err.toString().contains("systemctl start pacemaker"), err.toString());
    }

    private int run(Programs programs, String... arguments) {
        var line =
                new CommandLine(
                        new SchedulerCommand(programs, _ -> Optional.empty(), Duration.ZERO)
                                .command());
        line.registerConverter(Policy.class, new PolicyConverter());
        line.setOut(new PrintWriter(out, true));
        line.setErr(new PrintWriter(err, true));
        line.setExecutionExceptionHandler((wrong, command, _) -> {
            command.getErr().println(wrong.getMessage());
            return wrong instanceof Failure failure ? failure.exitCode() : -1;
        });
        return line.execute(arguments);
    }

    private static Result said(String output) {
        return new Result(0, output, "");
    }
}
