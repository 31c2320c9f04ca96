package io.systole.cli.request;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Value;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.request.change.BestHost;
import io.systole.control.request.change.MigrateResource;
import io.systole.control.request.change.RelocateResource;
import io.systole.control.request.change.Request;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.model.NodeName;
import java.util.function.BiFunction;

/// `systole migrate` and `systole relocate`: moves a VM once, or explains why that is not possible.
public final class MigrateCommand extends ClusterCommand {
    private final BiFunction<String, NodeName, Request> request;
    private final Value<String> resource =
            options.positional("1", String.class, "VM", "The VM to move.");
    private final Value<String> host =
            options.positional("0..1", String.class, "HOST", "Where to (default: the best host).");
    private final ChangeOptions change = new ChangeOptions(options);

    private MigrateCommand(
            ClusterAccess access,
            String name,
            String header,
            BiFunction<String, NodeName, Request> request,
            String... examples) {
        super(access);
        this.request = request;
        boolean isLive = name.equals("migrate");
        if (isLive) change.withForce(options);
        else change.withForcedLoss(options);
        String blocked =
                isLive
                        ? "12:the VM can't migrate live to the host and stay there, or has not arrived"
                        : "12:refused, or the VM does not start again";
        describe(name, header, ExitCodes.change(blocked), examples);
    }

    public static MigrateCommand live(ClusterAccess access) {
        return new MigrateCommand(
                access,
                "migrate",
                "Migrate a VM live. No constraint is left behind.",
                MigrateResource::new,
                "  systole migrate web xen2",
                "  systole migrate web            to the host where it affects other VMs least");
    }

    public static MigrateCommand cold(ClusterAccess access) {
        return new MigrateCommand(
                access,
                "relocate",
                "Move a VM by stopping it and starting it on another host.",
                RelocateResource::new,
                "  systole relocate web xen2",
                "  systole relocate web xen2 --plan      what would be interrupted");
    }

    @Override
    public Integer call() throws InterruptedException {
        var cluster = connect();
        // The host is passed so that `systole migrate HOST VM` is reported as swapped arguments.
        String name = vm(cluster, resource, host, NameLookup.movable(cluster.document()));
        return new RequestExecution(cluster, change, this)
                .run(
                        host.given()
                                .map(target -> request.apply(name, host(cluster, target)))
                                .orElseGet(() -> anywhere(cluster, name)));
    }

    private Request anywhere(OperatedCluster cluster, String name) {
        return BestHost.of(
                        cluster.snapshot(), cluster.view(), target -> request.apply(name, target))
                .orElseThrow(() ->
                        new Failure(
                                ExitCodes.BLOCKED,
                                "No other host is available for %s.".formatted(name)));
    }
}
