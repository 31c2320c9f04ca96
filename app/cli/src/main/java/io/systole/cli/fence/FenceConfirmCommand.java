package io.systole.cli.fence;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.Terminal;
import io.systole.cli.request.ChangeOptions;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.model.NodeName;
import java.util.List;
import picocli.CommandLine;

/// `systole fence confirm`: declares that a lost host is powered off, for when no fence device can confirm it.
final class FenceConfirmCommand extends ClusterCommand {
    private final Value<String> host =
            options.positional("1", String.class, "HOST", "The host that you have seen to be off.");
    private final Flag plan =
            options.named("--plan").flag("Show what would happen, and change nothing.");
    private final Flag yes =
            options.named("-y", "--yes").flag("You are sure that the host is off.");
    private final Value<String> reason = ChangeOptions.reason(options);

    FenceConfirmCommand(ClusterAccess access) {
        super(access);
        describe(
                "confirm",
                "Confirm that a lost host is powered off, so that its VMs are recovered.",
                ExitCodes.with(
                        " 1:refused by the cluster",
                        "10:with --plan: the host can be confirmed to be off",
                        "11:--yes is missing",
                        "12:the host is online",
                        "66:there is no such host"),
                "  systole fence confirm xen2");
    }

    @Override
    public Integer call() {
        var cluster = connect();
        NodeName target = host(cluster, host.given().orElseThrow());
        if (CibValues.isOnline(cluster.document(), target))
            throw new Failure(ExitCodes.BLOCKED, target + " is online. It is not off.");
        String risk =
                "If %s still runs, its VMs run twice and destroy their disks.".formatted(target);
        if (plan.isGiven()) {
            List<String> toRecover = Drain.movableOn(cluster.document(), target);
            out().printf(
                            "%s would count as off%s. %s%n",
                            target,
                            toRecover.isEmpty()
                                    ? ""
                                    : ", and the cluster would recover "
                                            + String.join(", ", toRecover),
                            risk);
            // The exit codes LIVE and OUTAGE are 10 and 11 in the list above.
            return ExitCodes.LIVE;
        }
        boolean isSure =
                yes.isGiven()
                        || (Terminal.isInteractive()
                                && Terminal.confirm(
                                        "%s Have you seen that it is off?".formatted(risk)));
        if (!isSure)
            throw new Failure(
                    ExitCodes.OUTAGE,
                    "%s Nothing has been changed. To confirm that it is off, add --yes."
                            .formatted(risk));
        // The operator's reason is in the CIB while the fencing lasts, so that the journal records
        // it.
        try (var _ = new FencingNote(cluster, target, reason.given())) {
            cluster.cluster().confirmOff(target).ifRefused(Failure::refusedByCluster);
        }
        out().println(
                        "%s is confirmed to be off. The cluster starts its VMs elsewhere."
                                .formatted(target));
        return CommandLine.ExitCode.OK;
    }
}
