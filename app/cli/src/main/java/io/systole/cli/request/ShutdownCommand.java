package io.systole.cli.request;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Value;
import io.systole.control.request.change.CancelShutdown;
import io.systole.control.request.change.Request;
import io.systole.control.request.change.ShutDownCluster;
import java.time.Duration;

/// `systole shutdown`: stops all resources in their order, as before a power failure, until the hosts have rebooted.
public final class ShutdownCommand extends ClusterCommand {
    private final Options.Flag poweroff =
            options.named("--poweroff").flag("Then power off all hosts.");
    private final Value<String> within =
            options.named("--within")
                    .text(
                            "TIME",
                            "Cut the stop timeouts of the VMs so that all stops fit into this time, such as 10m.");
    private final Options.Flag cancel =
            options.named("--cancel").flag("Start what ran again, without a reboot.");
    private final ChangeOptions change = new ChangeOptions(options).withForcedLoss(options);

    public ShutdownCommand(ClusterAccess access) {
        super(access);
        describe(
                "shutdown",
                "Stop all VMs in order, until the hosts have rebooted.",
                ExitCodes.change(
                        "12:a VM would lose data, the stops can't fit into --within, something could not be stopped, or the request was undone meanwhile",
                        "66:not used"),
                "  systole shutdown --within 10m --plan   whether the stop timeouts fit",
                "  systole shutdown --poweroff --yes      from a UPS daemon",
                "  systole shutdown --cancel");
    }

    @Override
    public Integer call() throws InterruptedException {
        if (cancel.isGiven() && (poweroff.isGiven() || within.given().isPresent()))
            throw new Failure(Failure.USAGE, "--cancel goes with neither --poweroff nor --within");
        Request request =
                cancel.isGiven()
                        ? new CancelShutdown()
                        : new ShutDownCluster(
                                poweroff.isGiven(), within.given().map(ShutdownCommand::time));
        return new RequestExecution(connect(), change, this).run(request);
    }

    private static Duration time(String text) {
        return ShutDownCluster.parseWithin(text)
                .orElseThrow(() ->
                        new Failure(
                                Failure.USAGE,
                                "--within needs a time such as 90s or 10m, not '%s'"
                                        .formatted(text)));
    }
}
