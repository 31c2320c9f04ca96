package io.systole.cli.access;

import io.systole.cli.command.Command;
import io.systole.cli.command.Options.Value;
import io.systole.control.text.output.Query.KnownNames;
import io.systole.control.text.output.Query.KnownNames.Kind;
import picocli.CommandLine;

/// `systole __names`: prints the names of hosts and VMs, one per line, for shell completion.
public final class NamesCommand extends Command {
    private final ClusterAccess access;
    private final Value<Kind> kind =
            options.positional("1", Kind.class, "hosts|vms|all", "Which names.");

    public NamesCommand(ClusterAccess access) {
        this.access = access;
        options.addTo(command().name("__names"));
    }

    @Override
    public Integer call() {
        new KnownNames(kind.given().orElse(Kind.all))
                .in(access.configured())
                .forEach(out()::println);
        return CommandLine.ExitCode.OK;
    }
}
