package io.systole.cli.request;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Values;
import io.systole.control.request.change.UndrainHosts;

/// `systole undrain`: puts hosts back in service, and migrates their VMs back.
public final class UndrainCommand extends ClusterCommand {
    private final Values<String> hosts =
            options.positionalList("HOST", "The hosts to put back in service.");
    private final Flag stay =
            options.named("--stay").flag("Leave the VMs on the hosts where they are now.");
    private final ChangeOptions change = new ChangeOptions(options).withForce(options);

    public UndrainCommand(ClusterAccess access) {
        super(access);
        describe(
                "undrain",
                "Put hosts back in service, and migrate their VMs back.",
                ExitCodes.change(
                        "12:refused, or a VM that should return is held or in doubt; with --no-wait: the host has not joined",
                        ExitCodes.NO_HOST),
                "  systole undrain xen2",
                "  systole undrain xen2 --stay     the VMs are not moved back");
    }

    @Override
    public Integer call() throws InterruptedException {
        var cluster = connect();
        var request = new UndrainHosts(hosts(cluster, hosts), stay.isGiven());
        return new RequestExecution(cluster, change, this).run(request);
    }
}
