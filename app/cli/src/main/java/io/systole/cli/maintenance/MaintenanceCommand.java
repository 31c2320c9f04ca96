package io.systole.cli.maintenance;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.request.ResourceCommand;
import io.systole.control.request.change.ManageResource;
import io.systole.control.request.execution.MaintenanceRequests.Action;
import picocli.CommandLine;

/// `systole maintenance`: groups the subcommands for maintenance runs, and `on` and `off`, which unmanage and manage a VM.
public final class MaintenanceCommand extends ClusterCommand {
    public MaintenanceCommand(ClusterAccess access) {
        super(access);
        describe(
                "maintenance",
                "Maintain hosts one after the other, or unmanage a VM.",
                ExitCodes.QUERY,
                "  systole maintenance run xen2 xen1",
                "  systole maintenance status",
                "  systole maintenance on web      the cluster only observes web");
        command()
                .addSubcommand("run", new MaintenanceRunCommand(access).command())
                .addSubcommand("resume", new MaintenanceResumeCommand(access).command());
        command()
                .addSubcommand(
                        "on",
                        new ResourceCommand(
                                        access,
                                        "on",
                                        "Unmanage a VM: the cluster only monitors it.",
                                        ExitCodes.change(),
                                        name -> new ManageResource(name, /* isManaged= */ false),
                                        "  systole maintenance on web")
                                .command())
                .addSubcommand(
                        "off",
                        new ResourceCommand(
                                        access,
                                        "off",
                                        "Manage a VM again.",
                                        ExitCodes.change(),
                                        name -> new ManageResource(name, /* isManaged= */ true),
                                        "  systole maintenance off web")
                                .command());
        command().addSubcommand("status", new MaintenanceStatusCommand(access).command());
        add(access, "pause", "Stop the run after the current host.", Action.PAUSE);
        add(access, "skip", "Skip the current host.", Action.SKIP);
        add(access, "abort", "Skip all remaining hosts.", Action.ABORT);
    }

    private void add(ClusterAccess access, String name, String header, Action action) {
        command()
                .addSubcommand(
                        name, new MaintenanceActionCommand(access, name, header, action).command());
    }

    @Override
    public Integer call() {
        command().commandLine().usage(out());
        return CommandLine.ExitCode.OK;
    }
}
