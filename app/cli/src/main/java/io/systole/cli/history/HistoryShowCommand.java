package io.systole.cli.history;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Value;
import io.systole.cli.render.HistoryText;
import io.systole.control.past.history.ExplainedDecision;
import io.systole.control.past.history.ExplainedHistory;
import io.systole.control.past.history.PastDecisions;
import io.systole.control.past.trace.HostEvent;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;

/// `systole history show N`: shows one past decision of the scheduler in detail. It changes nothing.
///
/// N is the version of the CIB in which a decision or a host event first showed, so it may match several, or only a host
/// event. A recovery is shown together with the events of the lost host, from its loss to its return.
final class HistoryShowCommand extends ClusterCommand {
    private final Value<String> number =
            options.positional(
                    "1", String.class, "N", "The decision, as `systole history` calls it.");
    private final HistoryOptions source = new HistoryOptions(options);

    HistoryShowCommand(ClusterAccess access) {
        super(access);
        describe(
                "show",
                "Show one decision in detail: what it moved, why, and what had changed.",
                HistoryCommand.EXIT_CODES,
                "  systole history show 0.42.17");
    }

    @Override
    public Integer call() {
        String wanted = number.given().orElseThrow();
        PastDecisions past = source.decisions(this);
        List<ExplainedDecision> decisions = past.find(wanted);
        List<HostEvent> hosts =
                past.hostEvents(wanted, decisions, HistoryOptions.fencings(past, this));
        if (decisions.isEmpty() && hosts.isEmpty())
            throw new Failure(
                    Failure.NO_INPUT,
                    "There is no decision '%s' in the history. `systole history` lists them all."
                            .formatted(wanted));
        var text = new HistoryText(ZoneId.systemDefault());
        print(
                source.format.render(
                        () ->
                                HistoryText.data(
                                        new ExplainedHistory(
                                                decisions,
                                                hosts,
                                                /* alarms= */ List.of(),
                                                /* failedChecks= */ List.of(),
                                                /* followedDisks= */ List.of(),
                                                /* gaps= */ List.of(),
                                                /* serviceOutages= */ List.of())),
                        () ->
                                text.renderHosts(hosts)
                                        + decisions.stream()
                                                .map(text::render)
                                                .collect(Collectors.joining("\n"))));
        return CommandLine.ExitCode.OK;
    }
}
