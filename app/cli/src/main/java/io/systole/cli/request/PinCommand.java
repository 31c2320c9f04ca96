package io.systole.cli.request;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.TimeArgument;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.request.change.AvoidResource;
import io.systole.control.request.change.PinResource;
import io.systole.control.request.change.Request;
import io.systole.model.NodeName;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/// `systole pin` and `systole avoid`: create a location constraint that keeps a VM on a host, or away from it.
public final class PinCommand extends ClusterCommand {
    @FunctionalInterface
    private interface RequestFactory {
        Request of(String resource, NodeName host, Optional<Instant> until);
    }

    private final RequestFactory requestFactory;
    private final Value<String> resource = options.positional("1", String.class, "VM", "The VM.");
    private final Value<String> host = options.positional("1", String.class, "HOST", "The host.");
    private final Value<String> until =
            options.named("--until")
                    .text(
                            "TIME",
                            "When it expires: 90m, 12h, 7d or a date, with or without a time.");
    private final ChangeOptions change = new ChangeOptions(options);

    private PinCommand(
            ClusterAccess access,
            String name,
            String header,
            String blocked,
            RequestFactory requestFactory,
            String... examples) {
        super(access);
        this.requestFactory = requestFactory;
        describe(name, header, ExitCodes.change(blocked), examples);
    }

    public static PinCommand pin(ClusterAccess access) {
        return new PinCommand(
                access,
                "pin",
                "Keep a VM on a host whenever it can run there.",
                "12:refused, or the VM is pinned but does not run on the host",
                PinResource::new,
                "  systole pin web xen2",
                "  systole pin web xen2 --until 7d --reason 'license is bound to it'");
    }

    public static PinCommand avoid(ClusterAccess access) {
        return new PinCommand(
                access,
                "avoid",
                "Keep a VM away from a host.",
                "12:refused, or the VM still runs on the host",
                AvoidResource::new,
                "  systole avoid web xen2 --until 12h",
                "  systole unpin web                  ends it");
    }

    @Override
    public Integer call() throws InterruptedException {
        var cluster = connect();
        String name = vm(cluster, resource, host, NameLookup.movable(cluster.document()));
        NodeName where = host(cluster, host.given().orElseThrow());
        Optional<Instant> end =
                until.given()
                        .map(text ->
                                TimeArgument.future(text, cluster.now(), ZoneId.systemDefault()));
        return new RequestExecution(cluster, change, this).run(requestFactory.of(name, where, end));
    }
}
