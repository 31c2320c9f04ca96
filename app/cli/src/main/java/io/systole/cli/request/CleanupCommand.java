package io.systole.cli.request;

import io.systole.cib.status.FailedCheck;
import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.control.ClusterReply;
import io.systole.control.HostControl;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.control.request.change.CleanUpRisk;
import io.systole.model.NodeName;
import java.util.Optional;
import picocli.CommandLine;

/// `systole cleanup`: clears the failures of a VM.
public final class CleanupCommand extends ClusterCommand {
    private final Value<String> resource =
            options.positional("1", String.class, "VM", "The VM, or any other resource.");
    private final Value<String> host =
            options.positional("0..1", String.class, "HOST", "Only there (default: on all hosts).");
    private final Flag plan =
            options.named("--plan").flag("Show what would happen, and change nothing.");
    private final Flag yes =
            options.named("-y", "--yes")
                    .flag("Accept the risk that a VM in doubt is started twice.");
    private final Value<String> reason = ChangeOptions.reason(options);

    public CleanupCommand(ClusterAccess access) {
        super(access);
        options.named("--no-wait").flag("Accepted for scripts: cleanup never waits.");
        options.named("--timeout").text("TIME", "Accepted for scripts: cleanup never waits.");
        describe(
                "cleanup",
                "Clear the failures of a VM, so that it can start again.",
                ExitCodes.with(
                        ExitCodes.QUERY,
                        " 1:refused by the cluster",
                        "10:with --plan: the clean-up has no known risk",
                        "11:a VM could be started twice, and --yes is missing",
                        "12:the clean-up would break a running migration"),
                "  systole cleanup web",
                "  systole cleanup web xen2");
    }

    @Override
    public Integer call() {
        var cluster = connect();
        String name = vm(cluster, resource, host, cluster.snapshot().resources());
        Optional<NodeName> where = host.given().map(it -> host(cluster, it));
        // For a VM in doubt, a clean-up erases the histories that show where it may run.
        Optional<String> risk = CleanUpRisk.of(cluster.snapshot(), name);
        risk.ifPresent(out()::println);
        if (plan.isGiven() && risk.isEmpty())
            out().println(
                            "The failures of %s would be cleared, and the hosts probed for it."
                                    .formatted(name));
        if (plan.isGiven()) return risk.isPresent() ? ExitCodes.OUTAGE : ExitCodes.LIVE;
        // A clean-up aborts the running transition, which may break a migration. --yes does not
        // override this.
        var harmToMigration = cluster.danger(cluster.document());
        if (harmToMigration.isPresent())
            throw new Failure(
                    ExitCodes.BLOCKED,
                    harmToMigration.get().refusal() + ".\nNothing has been changed.");
        if (risk.isPresent() && !yes.isGiven())
            RequestExecution.ask("Clean up %s now?".formatted(name), "accept that risk");
        HostControl hosts = cluster.cluster();
        reason.given()
                .ifPresent(why ->
                        cluster.change(document -> ResourceSettings.withReason(document, name, why))
                                .ifRefused(Failure::refusedByCluster));
        ClusterReply reply =
                risk.isPresent()
                        ? hosts.cleanUpDespiteRisk(name, where)
                        : where.map(it -> hosts.cleanUp(name, it))
                                .orElseGet(() -> hosts.cleanUp(name));
        reply.ifRefused(Failure::refusedByCluster);
        cluster.dismissFailedChecks(name).ifRefused(Failure::refusedByCluster);
        out().println(
                        "The failures of %s are cleared. The cluster probes it, and starts it if it should run."
                                .formatted(name));
        if (CheckSettings.isRegular(cluster.document(), name)
                && ResourceSettings.value(cluster.document(), name, FailedCheck.ATTRIBUTE)
                        .isPresent())
            out().println(
                            "%s stays unhealthy until its check passes. To suspend that: systole check %1$s --pause 2h"
                                    .formatted(name));
        return CommandLine.ExitCode.OK;
    }
}
