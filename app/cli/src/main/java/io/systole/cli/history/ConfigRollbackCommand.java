package io.systole.cli.history;

import io.systole.cib.document.Element;
import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Options.Value;
import io.systole.cli.request.ChangeOptions;
import io.systole.cli.request.RequestExecution;
import io.systole.control.cluster.edit.ConfigurationDifference;
import io.systole.control.past.history.ConfigurationHistory;
import io.systole.control.past.history.ConfigurationHistory.Change;
import io.systole.control.request.change.RestoreConfiguration;
import java.util.Optional;

/// `systole config rollback`: restores an earlier version of the cluster's configuration.
final class ConfigRollbackCommand extends ClusterCommand {
    private final Value<String> number =
            options.positional(
                    "1",
                    String.class,
                    "N",
                    "The configuration to go back to, as `systole config history` calls it.");
    private final ChangeOptions change = new ChangeOptions(options);
    private final HistoryOptions source = new HistoryOptions(options, change.format);

    ConfigRollbackCommand(ClusterAccess access) {
        super(access);
        describe(
                "rollback",
                "Go back to an earlier configuration. Drains and what else is under way stay as they are.",
                ExitCodes.change(
                        "11:--yes is missing; with --plan: something would be interrupted",
                        "12:refused, for example because the configuration has changed meanwhile",
                        "66:there is no such configuration",
                        "69:no cluster answers, or there is no history on this host"),
                "  systole config rollback 0.42 --plan     what would change, and what would follow",
                "  systole config rollback 0.42");
    }

    @Override
    public Integer call() throws InterruptedException {
        var cluster = connect();
        Element present = cluster.document();
        ConfigurationHistory history = PastConfigurations.all(source, Optional.of(cluster));
        Change earlier = PastConfigurations.find(history, number.given().orElseThrow());
        var request =
                new RestoreConfiguration(earlier.number(), history.document(earlier), present);
        var execution = new RequestExecution(cluster, change, this);
        for (String line :
                ConfigurationDifference.between(
                        present, request.in(present, cluster.now()), source.disclosure()))
            execution.print(line);
        // A rollback is confirmed even if it interrupts nothing. An objection means that there is
        // nothing to change.
        boolean needsConfirmation =
                !change.plan.isGiven()
                        && !change.yes.isGiven()
                        && request.objection(present).isEmpty();
        if (needsConfirmation)
            RequestExecution.ask(
                    "Go back to %s?".formatted(earlier.number()), "go back to " + earlier.number());
        return execution.run(request);
    }
}
