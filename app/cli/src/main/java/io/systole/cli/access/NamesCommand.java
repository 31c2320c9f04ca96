package io.systole.cli.access;

import io.systole.cib.document.Element;
import io.systole.cli.command.Command;
import io.systole.cli.command.Options.Value;
import io.systole.control.edit.CibDocument;
import io.systole.control.text.Names;
import io.systole.model.NodeName;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/// `systole __names`: the names of hosts and VMs, a line each, for completion in a shell.
public final class NamesCommand extends Command {
    enum Kind {
        hosts,
        vms,
        all
    }

    private final ClusterAccess access;
    private final Value<Kind> kind =
            options.unnamed("1", Kind.class, "hosts|vms|all", "Which names.");

    public NamesCommand(ClusterAccess access) {
        this.access = access;
        options.addTo(command().name("__names"));
    }

    @Override
    public Integer call() {
        Element document = access.configured();
        List<String> hosts =
                CibDocument.hosts(document).keySet().stream().map(NodeName::value).toList();
        List<String> machines = Names.startable(document);
        var names =
                switch (kind.given().orElse(Kind.all)) {
                    case hosts -> hosts.stream();
                    case vms -> machines.stream();
                    case all -> Stream.concat(machines.stream(), hosts.stream());
                };
        names.forEach(out()::println);
        return CommandLine.ExitCode.OK;
    }
}
