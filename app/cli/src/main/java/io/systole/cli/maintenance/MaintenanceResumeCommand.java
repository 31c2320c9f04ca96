package io.systole.cli.maintenance;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Value;
import io.systole.cli.request.ChangeOptions;
import io.systole.cli.request.RequestExecution;
import io.systole.control.request.MaintenanceRequests;
import picocli.CommandLine;

/// `systole maintenance resume`: continues a run that was paused or interrupted.
final class MaintenanceResumeCommand extends ClusterCommand {
    private final Value<String> work;
    private final Options.Flag reboot;
    private final ChangeOptions change;

    MaintenanceResumeCommand(ClusterAccess access) {
        super(access);
        var options = new Options();
        work = MaintenanceRunCommand.work(options);
        reboot = MaintenanceRunCommand.reboot(options);
        change = new ChangeOptions(options);
        describe(
                options,
                "resume",
                "Continue a run that was paused or interrupted.",
                ExitCodes.DRAIN,
                "  systole maintenance resume --work 'ssh {} apt-get -y full-upgrade'");
    }

    @Override
    public Integer call() throws InterruptedException {
        boolean isDriven = !change.noWait.isGiven() && !change.plan.isGiven();
        var hostWork =
                isDriven
                        ? HostWork.of(work.given(), reboot.isGiven())
                        : new HostWork(work.given(), reboot.isGiven());
        var cluster = connect();
        var teller = new RequestExecution(cluster, change, this);
        var requests = new MaintenanceRequests(cluster, change.reason.given());
        if (!change.plan.isGiven()) requests.resume().ifPresent(MaintenanceRunCommand::fail);
        if (!isDriven) {
            requests.status().forEach(teller::tell);
            return CommandLine.ExitCode.OK;
        }
        int exitCode =
                new MaintenanceDriver(cluster, teller, hostWork)
                        .drive(change.latest(cluster.now()));
        out().print(change.layout.tell(cluster::status));
        out().flush();
        return exitCode;
    }
}
