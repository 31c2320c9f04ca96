package io.systole.cli.maintenance;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Value;
import io.systole.cli.request.ChangeOptions;
import io.systole.control.request.MaintenanceRequests;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine;

/// Controls a maintenance run, and prints its progress.
final class MaintenanceActionCommand extends ClusterCommand {
    private final Function<MaintenanceRequests, Optional<String>> request;
    private final Value<String> reason;

    /// @param request returns why it was refused, if it was
    MaintenanceActionCommand(
            ClusterAccess access,
            String name,
            String header,
            Function<MaintenanceRequests, Optional<String>> request) {
        super(access);
        this.request = request;
        var options = new Options();
        reason = ChangeOptions.reason(options);
        List<String> codes =
                List.of(
                        " 0:done",
                        " 1:refused: no maintenance run is in progress, or the configuration has changed meanwhile",
                        "64:invalid usage",
                        "69:no cluster answers on this host",
                        "77:not allowed");
        describe(options, name, header, codes, "  systole maintenance " + name);
    }

    @Override
    public Integer call() {
        var requests = new MaintenanceRequests(connect(), reason.given());
        request.apply(requests).ifPresent(MaintenanceRunCommand::fail);
        requests.status().forEach(out()::println);
        out().flush();
        return CommandLine.ExitCode.OK;
    }
}
