package io.systole.cli.maintenance;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Value;
import io.systole.cli.request.ChangeOptions;
import io.systole.cli.request.ReadyCommand;
import io.systole.cli.request.RequestExecution;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.RunOptions;
import io.systole.control.request.execution.MaintenanceRequests;
import io.systole.control.request.plan.RunPlan;
import io.systole.control.text.output.ProgressText;
import io.systole.control.text.preview.RunPlanText;
import java.util.Optional;
import picocli.CommandLine;

/// `systole maintenance resume`: continues a maintenance run that was paused or interrupted.
final class MaintenanceResumeCommand extends ClusterCommand {
    private final Value<String> work = MaintenanceRunCommand.work(options);
    private final Options.Flag reboot = MaintenanceRunCommand.reboot(options);
    private final Value<String> ready = ReadyCommand.option(options);
    private final ChangeOptions change = new ChangeOptions(options);

    MaintenanceResumeCommand(ClusterAccess access) {
        super(access);
        describe(
                "resume",
                "Continue a run that was paused or interrupted.",
                MaintenanceRunCommand.EXIT_CODES,
                "  systole maintenance resume --work 'ssh {} apt-get -y full-upgrade'");
    }

    @Override
    public Integer call() throws InterruptedException {
        Optional<ReadyCommand> readyCommand = ready.given().map(ReadyCommand::new);
        var cluster = connect();
        var execution = new RequestExecution(cluster, change, this);
        var requests = new MaintenanceRequests(cluster, change.reason.given());
        RunOptions runOptions = RunOptions.of(cluster.document());
        boolean reboots = reboot.isGiven() || runOptions.reboots();
        // `HostWork.of` requires a terminal for manual work, which --no-wait and --plan never
        // reach.
        var hostWork =
                change.noWait.isGiven() || change.plan.isGiven()
                        ? new HostWork(work.given(), reboots, readyCommand)
                        : HostWork.of(work.given(), reboots, readyCommand);
        if (change.plan.isGiven()) ProgressText.ofRun(cluster).forEach(execution::print);
        else if (MaintenanceRun.of(cluster.document()).isEmpty())
            MaintenanceRunCommand.fail(MaintenanceRequests.NO_RUN);
        if (reboots && !reboot.isGiven())
            execution.print("The run was begun with --reboot, so each remaining host is rebooted.");
        if (runOptions.hasWork() && work.given().isEmpty())
            execution.print(
                    "The run was begun with --work. That command is not kept, and is not run unless it is given again.");
        RunPlan plan = RunPlan.ofRest(cluster.snapshot());
        new RunPlanText(plan).lines(change.display.display()).forEach(execution::print);
        if (change.plan.isGiven()) {
            print(change.format.render(new RunPlanText(plan)::reports));
            return ExitCodes.of(plan.verdict());
        }
        if (runOptions.asksIfReady() && readyCommand.isEmpty())
            throw new Failure(
                    Failure.USAGE,
                    "The run was begun with --ready. That command is not kept: give it again, or `--ready true` to go on without it.");
        var driver = new MaintenanceDriver(cluster, execution, change, hostWork);
        driver.getConsent(plan, cluster.document());
        if (change.noWait.isGiven()) {
            // This process exits now, so it does not register as the command that drives the run.
            requests.resume(plan, hostWork.runOptions(/* hasCommand= */ false))
                    .ifPresent(MaintenanceRunCommand::fail);
            ProgressText.ofRun(cluster).forEach(execution::print);
            return CommandLine.ExitCode.OK;
        }
        int exitCode = driver.drive(plan, requests::resume);
        print(change.format.render(cluster::status));
        return exitCode;
    }
}
