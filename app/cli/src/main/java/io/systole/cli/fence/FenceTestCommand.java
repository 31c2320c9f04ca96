package io.systole.cli.fence;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Value;
import io.systole.cli.request.ChangeOptions;
import io.systole.cli.request.RequestExecution;
import io.systole.control.assessment.status.CommandAdvice;
import io.systole.control.assessment.status.NextStep;
import io.systole.control.cluster.quorum.ShutdownSafety;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.view.HostState;
import io.systole.control.text.format.ShutdownText;
import io.systole.model.NodeName;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine;

/// `systole fence test`: reboots a drained host through its fence device, to prove that fencing works.
final class FenceTestCommand extends ClusterCommand {
    private final Value<String> host =
            options.positional("1", String.class, "HOST", "The host, which must be drained.");
    private final ChangeOptions change = new ChangeOptions(options);

    FenceTestCommand(ClusterAccess access) {
        super(access);
        describe(
                "test",
                "Fence an empty host, to prove that it works. The host reboots.",
                ExitCodes.change(
                        " 0:the host was fenced",
                        " 1:the host could not be fenced",
                        "10:with --plan: the host can be tested",
                        "11:not used",
                        "12:the host is not empty, or the quorum may need it",
                        "14:not used",
                        ExitCodes.NO_HOST),
                "  systole drain xen2 && systole fence test xen2 && systole undrain xen2");
    }

    @Override
    public Integer call() throws InterruptedException {
        var cluster = connect();
        NodeName target = host(cluster, host.given().orElseThrow());
        if (!(cluster.view().host(target) instanceof HostState.Empty))
            throw new Failure(
                    ExitCodes.BLOCKED,
                    "%s is not empty, so it is not fenced for a test. %s"
                            .formatted(
                                    target,
                                    new CommandAdvice(cluster::snapshot).toTestFencing(target)));
        ShutdownSafety shutdown = cluster.view().shutdown(target);
        if (!shutdown.isHarmless())
            throw new Failure(
                    ExitCodes.BLOCKED,
                    ShutdownText.ofEmpty(target, shutdown) + "\nIt is not fenced for a test.");
        var execution = new RequestExecution(cluster, change, this);
        if (change.plan.isGiven()) {
            execution.print("%s would reboot. Nothing runs there.".formatted(target));
            return ExitCodes.LIVE;
        }
        String afterwards =
                NextStep.undrain(cluster.snapshot().advisor(), List.of(target))
                        .after("When it is up again");
        Duration took =
                new FencingExecution(cluster, change, execution).fence(target, FenceAction.REBOOT);
        execution.print(
                "%s can be fenced: it took %d s. %s"
                        .formatted(target, took.toSeconds(), afterwards));
        return CommandLine.ExitCode.OK;
    }
}
