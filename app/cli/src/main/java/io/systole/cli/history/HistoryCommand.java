package io.systole.cli.history;

import io.systole.cib.document.Element;
import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.TimeArgument;
import io.systole.cli.render.HistoryText;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.past.history.Availability;
import io.systole.control.past.history.ExplainedHistory;
import io.systole.control.past.history.PastDecisions;
import io.systole.model.NodeName;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;

/// `systole history`: shows which resources were moved, when and why, from the journal of `systoled`. It changes nothing.
public final class HistoryCommand extends ClusterCommand {
    static final List<String> EXIT_CODES =
            ExitCodes.with(
                    "66:there is no such VM, host or decision",
                    "69:no server answers, or there is no history on this host",
                    "77:not allowed: not in the group haclient, or the ACLs hide a part of the cluster");

    private static final String USUAL_TIME = "7d";

    private final Value<String> name =
            options.positional("0..1", String.class, "VM|HOST", "Only what concerns it.");
    private final Value<String> since =
            options.named("--since")
                    .text("TIME", "90m, 12h, 7d (the default) or a date, with or without a time.");
    private final Flag summary =
            options.named("--summary")
                    .flag("Show each VM's availability and longest interruption instead.");
    private final HistoryOptions source = new HistoryOptions(options);

    public HistoryCommand(ClusterAccess access) {
        super(access);
        describe(
                "history",
                "Show what was moved, when and why.",
                EXIT_CODES,
                "  systole history web --since 12h    where web has been, and why",
                "  systole history show 0.42.17       all about one decision, by its N");
        command()
                .addSubcommand("show", new HistoryShowCommand(access).command())
                .usageMessage()
                .description(
                        "",
                        "The service systoled records each change of the cluster, on each host. The reasons are the scheduler's: it"
                                + " runs again, with the CIB and the policy of that moment.",
                        "");
    }

    @Override
    public Integer call() {
        ZoneId zone = ZoneId.systemDefault();
        PastDecisions decisions = source.decisions(this);
        Instant from = TimeArgument.past(since.given().orElse(USUAL_TIME), decisions.now(), zone);
        if (summary.isGiven()) return summarize(decisions, from);
        ExplainedHistory history =
                decisions.about(
                        name.given()
                                .map(it -> withMembers(it, decisions.document()))
                                .orElse(Set.of()),
                        from,
                        HistoryOptions.fencings(decisions, this));
        boolean isEmpty =
                history.decisions().isEmpty()
                        && history.hosts().isEmpty()
                        && history.alarms().isEmpty()
                        && history.failedChecks().isEmpty()
                        && history.followedDisks().isEmpty()
                        && history.serviceOutages().stream().allMatch(it -> it.until().isEmpty());
        // The name is validated only if nothing was found, because the history may be about a VM
        // that has since been removed.
        if (isEmpty) name.given().ifPresent(it -> requireKnown(it, decisions.document()));
        var text = new HistoryText(zone);
        out().print(
                        source.format.render(
                                () -> HistoryText.data(history),
                                () ->
                                        isEmpty
                                                ? "Nothing was moved since "
                                                        + text.time(from)
                                                        + ".\n"
                                                : text.table(history)));
        if (!source.format.isData()) text.renderGaps(history.gaps()).ifPresent(err()::println);
        out().flush();
        return CommandLine.ExitCode.OK;
    }

    private int summarize(PastDecisions decisions, Instant from) {
        name.given().ifPresent(it -> known("VM", it, ResourceSettings.ids(decisions.document())));
        Optional<Set<String>> meant = name.given().map(it -> withMembers(it, decisions.document()));
        List<Availability> vms =
                decisions.availability(from).stream()
                        .filter(it -> meant.isEmpty() || meant.get().contains(it.vm()))
                        .toList();
        print(source.format.render(() -> Map.of("vms", vms), () -> HistoryText.summary(vms)));
        return CommandLine.ExitCode.OK;
    }

    /// Returns the name and, for a group or clone, the names of its members.
    private static Set<String> withMembers(String name, Element document) {
        var meant = new TreeSet<>(ResourceSettings.primitives(document, name));
        meant.add(name);
        return meant;
    }

    private static void requireKnown(String name, Element document) {
        var all = new ArrayList<>(ResourceSettings.ids(document));
        CibValues.hosts(document).keySet().stream().map(NodeName::value).forEach(all::add);
        known("VM or host", name, all);
    }
}
