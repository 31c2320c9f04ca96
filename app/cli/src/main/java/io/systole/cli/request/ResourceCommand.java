package io.systole.cli.request;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Options.Value;
import io.systole.control.edit.NameLookup;
import io.systole.control.request.Request;
import java.util.List;
import java.util.function.Function;

/// A generic command that submits a request for a single resource, such as `systole stop VM`.
public final class ResourceCommand extends ClusterCommand {
    private final Function<String, Request> request;
    private final Value<String> resource =
            options.positional("1", String.class, "VM", "The VM, or any other resource.");
    private final ChangeOptions change = new ChangeOptions(options);

    public ResourceCommand(
            ClusterAccess access,
            String name,
            String header,
            Function<String, Request> request,
            String... examples) {
        super(access);
        this.request = request;
        // Only the commands that stop or start a VM have `--force`.
        if (List.of("start", "stop", "restart").contains(name)) change.withForcedLoss(options);
        describe(name, header, ExitCodes.CHANGE, examples);
    }

    @Override
    public Integer call() throws InterruptedException {
        var cluster = connect();
        String name =
                vm(
                        cluster,
                        resource.given().orElseThrow(),
                        NameLookup.startable(cluster.document()));
        return new RequestExecution(cluster, change, this)
                .run(request.apply(name).madeIn(cluster.document()));
    }
}
