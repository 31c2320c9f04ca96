package io.systole.cli.request;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.request.change.CancelMigration;
import io.systole.control.request.change.Request;
import io.systole.control.request.change.RestartResource;
import io.systole.control.request.change.StartResource;
import io.systole.control.request.change.StopResource;
import io.systole.control.request.change.UnpinResource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/// A generic command that submits a request for a single resource, such as `systole stop VM`.
public final class ResourceCommand extends ClusterCommand {
    private final BiFunction<String, Boolean, Request> request;
    private final Optional<Flag> hard;
    private final Value<String> resource =
            options.positional("1", String.class, "VM", "The VM, or any other resource.");
    private final ChangeOptions change = new ChangeOptions(options);

    public ResourceCommand(
            ClusterAccess access,
            String name,
            String header,
            List<String> exitCodes,
            Function<String, Request> request,
            String... examples) {
        this((vm, _) -> request.apply(vm), access, name, header, exitCodes, examples);
    }

    /// @param request gets the resource, and whether `--hard` is given
    private ResourceCommand(
            BiFunction<String, Boolean, Request> request,
            ClusterAccess access,
            String name,
            String header,
            List<String> exitCodes,
            String... examples) {
        super(access);
        hard =
                Optional.of(name)
                        .filter(List.of("stop", "restart")::contains)
                        .map(_ ->
                                options.named("--hard")
                                        .flag(
                                                "Power the guest off, without a shutdown. It loses what it has not written."));
        this.request = request;
        // Only the commands that stop or start a VM have `--force`.
        if (List.of("start", "stop", "restart").contains(name)) change.withForcedLoss(options);
        describe(name, header, exitCodes, examples);
    }

    public static ResourceCommand cancel(ClusterAccess access) {
        return new ResourceCommand(
                access,
                "cancel",
                "Abort a live migration; the VM stays where it is.",
                ExitCodes.change(
                        "12:the migration can't be cancelled, or the VM has left already, is in doubt or does not run"),
                CancelMigration::new,
                "  systole cancel web");
    }

    public static ResourceCommand start(ClusterAccess access) {
        return new ResourceCommand(
                access,
                "start",
                "Start a VM that was stopped.",
                ExitCodes.change("12:refused, or the VM does not start"),
                StartResource::new,
                "  systole start web");
    }

    public static ResourceCommand stop(ClusterAccess access) {
        return new ResourceCommand(
                StopResource::new,
                access,
                "stop",
                "Stop a VM until it is started again.",
                ExitCodes.change(
                        "11:other resources would be interrupted, and --yes is missing; with --plan: anything would be",
                        "12:refused, or the VM does not stop"),
                "  systole stop web --plan     what else would stop",
                "  systole stop web --reason 'restore from backup'");
    }

    public static ResourceCommand restart(ClusterAccess access) {
        return new ResourceCommand(
                RestartResource::new,
                access,
                "restart",
                "Stop a VM and start it again.",
                ExitCodes.change(
                        "11:other resources would be interrupted, and --yes is missing; with --plan: anything would be",
                        "12:refused, or the VM does not start again"),
                "  systole restart web");
    }

    public static ResourceCommand unpin(ClusterAccess access) {
        return new ResourceCommand(
                access,
                "unpin",
                "Remove the constraints of pin and avoid.",
                ExitCodes.change(),
                UnpinResource::new,
                "  systole unpin web");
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
                .run(
                        request.apply(name, hard.filter(Flag::isGiven).isPresent())
                                .madeIn(cluster.document()));
    }
}
