package io.systole.cli.maintenance;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.DisplayOptions;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Value;
import io.systole.cli.request.ChangeOptions;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.execution.MaintenanceRequests;
import io.systole.control.request.execution.MaintenanceRequests.Action;
import io.systole.control.request.plan.RunPlan;
import io.systole.control.text.format.MaintenanceText;
import io.systole.control.text.output.ProgressText;
import io.systole.control.text.preview.ChangePlanText;
import io.systole.control.text.preview.RefusalText;
import io.systole.control.text.preview.RunPlanText;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/// `systole maintenance pause`, `skip` and `abort`: changes the current maintenance run, and prints its progress.
final class MaintenanceActionCommand extends ClusterCommand {
    private final Action action;
    private final Options.Flag plan =
            options.named("--plan").flag("Show what would happen, and change nothing.");
    private final Value<String> reason = ChangeOptions.reason(options);
    private final DisplayOptions display = DisplayOptions.of(options);

    MaintenanceActionCommand(ClusterAccess access, String name, String header, Action action) {
        super(access);
        this.action = action;
        List<String> codes =
                ExitCodes.with(
                        " 0:done; with --plan: there is nothing to change",
                        " 1:refused: no maintenance run is in progress, or the configuration has changed meanwhile",
                        "10:with --plan: something would change, without an outage",
                        "11:with --plan: something would be interrupted",
                        "12:with --plan: the run would get stuck");
        describe(name, header, codes, "  systole maintenance " + name);
    }

    @Override
    public Integer call() {
        var cluster = connect();
        var requests = new MaintenanceRequests(cluster, reason.given());
        if (plan.isGiven()) return showPlan(requests.plan(action));
        requests.make(action).ifPresent(MaintenanceRunCommand::fail);
        ProgressText.ofRun(cluster).forEach(out()::println);
        return CommandLine.ExitCode.OK;
    }

    /// Prints the plan for `--plan`, and returns the exit code. Only `skip` moves VMs: it refills the current host, and the
    /// run continues with the waiting ones.
    private int showPlan(ChangePlan change) {
        Snapshot after = change.before().with(change.changed());
        var run = MaintenanceRun.of(after.document());
        if (run.isEmpty()) MaintenanceRunCommand.fail(MaintenanceRequests.NO_RUN);
        out().println("The run afterwards:");
        run.forEach(
                (host, state) -> out().println("  " + MaintenanceText.host(after, host, state)));
        boolean isChange =
                !CibValues.hasSameConfiguration(change.before().document(), after.document());
        int exitCode = isChange ? ExitCodes.LIVE : CommandLine.ExitCode.OK;
        if (action == Action.SKIP && isChange) {
            print(new ChangePlanText(change).render(display.display()));
            exitCode = ExitCodes.of(change.verdict());
        }
        if (action == Action.SKIP && run.containsValue(MaintenanceRun.State.WAITING)) {
            RunPlan rest = RunPlan.ofRest(after);
            new RunPlanText(rest).lines(display.display()).forEach(out()::println);
            // Plan as if forced, because a failed precheck alone does not stop a run that has
            // begun.
            Optional<String> obstacle =
                    new RunPlan(rest.turns(), /* isForced= */ true).obstacle().map(RefusalText::of);
            obstacle.ifPresent(out()::println);
            exitCode =
                    obstacle.isPresent()
                            ? ExitCodes.BLOCKED
                            : Math.max(exitCode, ExitCodes.of(rest.verdict()));
        }
        return exitCode;
    }
}
