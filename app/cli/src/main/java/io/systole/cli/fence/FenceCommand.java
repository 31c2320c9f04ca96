package io.systole.cli.fence;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.request.ChangeOptions;
import io.systole.cli.request.RequestExecution;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.migration.AbortForecast;
import io.systole.control.request.plan.WhatIf;
import io.systole.control.text.format.ForecastText;
import io.systole.control.text.format.ImpactText;
import io.systole.control.text.preview.PlanReport;
import io.systole.model.NodeName;
import io.systole.scheduler.result.outage.ImpactReport;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import io.systole.simulator.forecast.Forecast;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/// `systole fence`: reboots or powers off a host through its fence device, which interrupts all that runs there.
public final class FenceCommand extends ClusterCommand {
    // The argument is optional, because this command also has subcommands.
    private final Value<String> host =
            options.positional(/* arity= */ "0..1", String.class, "HOST", "The host to fence.");
    private final Flag off = options.named("--off").flag("Power it off (default: reboot).");
    private final ChangeOptions change = new ChangeOptions(options);

    public FenceCommand(ClusterAccess access) {
        super(access);
        describe(
                "fence",
                "Fence a host now, and recover its VMs elsewhere.",
                ExitCodes.change(
                        " 0:the host was fenced",
                        " 1:the host could not be fenced",
                        "10:with --plan: nothing would be interrupted",
                        "12:not used",
                        "14:not used",
                        ExitCodes.NO_HOST),
                "  systole fence xen2 --plan       what would be interrupted",
                "  systole fence status            which host can be fenced, and since when that is proven");
        command()
                .addSubcommand("status", new FenceStatusCommand(access).command())
                .addSubcommand("test", new FenceTestCommand(access).command())
                .addSubcommand("confirm", new FenceConfirmCommand(access).command());
    }

    /// Lists the outages without reasons, because the fencing itself is the reason for each.
    private static String outageLines(Snapshot cluster, Forecast forecast) {
        var outages = forecast.impact().outages();
        return Stream.concat(
                        ForecastText.notes(cluster, forecast).stream(),
                        outages.isEmpty()
                                ? Stream.of("Nothing is interrupted.")
                                : outages.stream().map(it -> ImpactText.what(it) + "."))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public Integer call() throws InterruptedException {
        if (host.given().isEmpty()) {
            command().commandLine().usage(err());
            throw new Failure(Failure.USAGE, "Which host?");
        }
        var cluster = connect();
        NodeName target = host(cluster, host.given().get());
        Snapshot now = cluster.snapshot();
        Forecast forecast = AbortForecast.withLost(now, List.of(target));
        ImpactReport impact = forecast.impact();
        if (change.plan.isGiven()) {
            var lost =
                    new WhatIf(
                            /* requests= */ List.of(),
                            /* lost= */ List.of(target),
                            /* failedMigrations= */ List.of());
            print(
                    change.format.render(
                            () -> PlanReport.of(now, lost),
                            () -> outageLines(now, forecast) + "\n"));
            return impact.outages().isEmpty() ? ExitCodes.LIVE : ExitCodes.OUTAGE;
        }
        var execution = new RequestExecution(cluster, change, this);
        execution.print(outageLines(now, forecast));
        execution.agree(impact.outages().stream().map(Outage::resource).toList());
        new FencingExecution(cluster, change, execution)
                .fence(target, off.isGiven() ? FenceAction.OFF : FenceAction.REBOOT);
        execution.print(target + " was fenced. `systole status` shows what runs where.");
        print(change.format.render(cluster::status));
        return CommandLine.ExitCode.OK;
    }
}
