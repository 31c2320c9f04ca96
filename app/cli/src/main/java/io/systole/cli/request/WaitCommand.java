package io.systole.cli.request;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.DisplayOptions;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.OutputFormat;
import io.systole.control.assessment.risk.ClusterProblem;
import io.systole.control.assessment.risk.Protection;
import io.systole.control.text.format.Display;
import io.systole.control.text.output.IdleWait;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;

/// `systole wait`: waits until the cluster is idle, and reports the problems that remain.
public final class WaitCommand extends ClusterCommand {
    private final Value<String> timeout = ChangeOptions.timeout(options);
    private final OutputFormat.Choice layout = OutputFormat.option(options);
    private final DisplayOptions display = DisplayOptions.of(options);

    public WaitCommand(ClusterAccess access) {
        super(access);
        describe(
                "wait",
                "Wait until the cluster is at rest.",
                List.of(
                        " 0:at rest, and nothing is held, down or in doubt",
                        "12:at rest, but something is held, down or in doubt",
                        "14:at rest, but a VM is unhealthy",
                        "64:invalid usage",
                        "69:no cluster answers on this host",
                        "75:timed out while still in progress",
                        "77:not allowed"),
                "  systole wait --timeout 10m",
                "  pcs resource enable web && systole wait     instead of pcs --wait");
    }

    @Override
    public Integer call() throws InterruptedException {
        var cluster = connect();
        Display textStyle = display.display();
        IdleWait result =
                IdleWait.await(
                        cluster,
                        ChangeOptions.deadline(timeout, cluster.now()),
                        access()::isIdle,
                        message -> {
                            err().println(textStyle.localized(message));
                            err().flush();
                        });
        print(layout.render(() -> result, () -> textStyle.localized(text(result)) + "\n"));
        if (!result.atRest()) return Failure.TIMEOUT;
        return result.troubles().stream()
                .mapToInt(WaitCommand::exitCode)
                .max()
                .orElse(CommandLine.ExitCode.OK);
    }

    private static String text(IdleWait result) {
        if (result.waitingFor().isPresent()) return "Timed out. " + result.waitingFor().get();
        var risk =
                result.protection()
                        .filter(it -> it.level().compareTo(Protection.Level.AT_RISK) >= 0);
        return result.troubles().isEmpty()
                ? "The cluster is at rest." + risk.map(it -> "\n" + it.sentence()).orElse("")
                : result.troubles().stream()
                        .map(it -> it.sentence().replaceAll("\\s*\\R\\s*", " "))
                        .collect(Collectors.joining("\n"));
    }

    private static int exitCode(ClusterProblem problem) {
        return switch (problem.kind()) {
            case IN_DOUBT, DOWN, HELD -> ExitCodes.BLOCKED;
            case UNHEALTHY -> ExitCodes.UNHEALTHY;
        };
    }
}
