package io.systole.cli.request;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Values;
import io.systole.control.request.change.DrainHosts;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.Optional;

/// `systole drain`: puts hosts in standby, so that their VMs migrate away live.
public final class DrainCommand extends ClusterCommand {
    private final Values<String> hosts = options.positionalList("HOST", "The hosts to empty.");
    private final Options.Flag partly =
            options.named("--partly").flag("Move the other VMs even if some can't leave.");
    private final Options.Value<String> ready = ReadyCommand.option(options);
    private final ChangeOptions change = new ChangeOptions(options).withForce(options);

    public DrainCommand(ClusterAccess access) {
        super(access);
        describe(
                "drain",
                "Empty hosts by live migration, for maintenance.",
                ExitCodes.DRAIN,
                "  systole drain xen2 --reason 'new kernel'",
                "  systole drain xen2 --plan                  who would leave, where to and how",
                "  systole drain xen2 && ssh xen2 poweroff    only if it is empty, and the quorum holds");
    }

    @Override
    public Integer call() throws InterruptedException {
        var cluster = connect();
        var request =
                new DrainHosts(hosts(cluster, hosts), change.reason.given(), partly.isGiven());
        var execution = new RequestExecution(cluster, change, this);
        Optional<ReadyCommand> command =
                ready.given().map(ReadyCommand::new).filter(_ -> !change.plan.isGiven());
        Instant deadline = change.noWait.isGiven() ? cluster.now() : change.deadline(cluster.now());
        for (NodeName host : request.hosts())
            if (command.isPresent() && !command.get().await(host, cluster, execution, deadline))
                throw change.noWait.isGiven()
                        ? new Failure(ExitCodes.BLOCKED, "Nothing has been changed.")
                        : new Failure(Failure.TIMEOUT, "Timed out. Nothing has been changed.");
        return execution.run(request);
    }
}
