package io.systole.cli.fence;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.OutputFormat;
import io.systole.cli.render.FencingTable;
import io.systole.control.assessment.status.HostFencing;
import java.time.ZoneId;
import java.util.List;
import picocli.CommandLine;

/// `systole fence status`: shows which devices can fence each host, and when it was last fenced.
final class FenceStatusCommand extends ClusterCommand {
    private final OutputFormat.Choice layout = OutputFormat.option(options);

    FenceStatusCommand(ClusterAccess access) {
        super(access);
        describe(
                "status",
                "Show which devices can fence each host, and when that last worked.",
                ExitCodes.QUERY,
                "  systole fence status");
    }

    @Override
    public Integer call() {
        var cluster = connect();
        List<HostFencing> hosts = HostFencing.of(cluster.cluster(), cluster.snapshot());
        print(layout.render(() -> hosts, () -> FencingTable.of(hosts, ZoneId.systemDefault())));
        return CommandLine.ExitCode.OK;
    }
}
