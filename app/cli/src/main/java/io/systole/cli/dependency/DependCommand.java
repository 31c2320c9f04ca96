package io.systole.cli.dependency;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.Options.Values;
import io.systole.cli.request.ChangeOptions;
import io.systole.cli.request.RequestExecution;
import io.systole.control.cluster.edit.Dependencies;
import io.systole.control.cluster.edit.DependencyGraph;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.request.change.Depend;
import io.systole.control.text.format.DependencyTree;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/// `systole depend`: adds, removes and lists dependencies between VMs.
public final class DependCommand extends ClusterCommand {
    private final Value<String> resource =
            options.positional("0..1", String.class, "VM", "The VM that needs another.");
    private final Values<String> on =
            options.named("--on")
                    .texts("OTHER", "What it needs. Without this, the dependencies are listed.");
    private final Flag startOnly =
            options.named("--start-only")
                    .flag(
                            "Its start waits for OTHER, but it keeps running when OTHER fails or stops.");
    private final Flag remove = options.named("--remove").flag("Remove the dependency.");
    private final ChangeOptions change = new ChangeOptions(options);

    public DependCommand(ClusterAccess access) {
        super(access);
        describe(
                "depend",
                "Make a VM depend on another, or list the dependencies.",
                ExitCodes.change(
                        "12:it would be a cycle, or the constraint also applies to others"),
                "  systole depend app --on db                 app starts after db, and restarts with it",
                "  systole depend app --on db --start-only    app keeps running when db fails",
                "  systole depend app --on db --remove",
                "  systole depend                             all dependencies, as a tree",
                "  systole depend db                          what db needs, and what needs it");
    }

    @Override
    public Integer call() throws InterruptedException {
        boolean isChange = !on.given().isEmpty() || startOnly.isGiven() || remove.isGiven();
        if (isChange && (resource.given().isEmpty() || on.given().size() != 1))
            throw new Failure(
                    Failure.USAGE,
                    "Name one VM, and one that it needs: systole depend VM --on OTHER");
        if (startOnly.isGiven() && remove.isGiven())
            throw new Failure(Failure.USAGE, "Use either --start-only or --remove.");
        var cluster = connect();
        List<String> names = NameLookup.startable(cluster.document());
        Optional<String> vm = resource.given().map(it -> vm(cluster, it, names));
        if (!isChange) return list(new DependencyGraph(cluster.snapshot().cib()), vm);
        var variant = Depend.Variant.of(startOnly.isGiven(), remove.isGiven());
        return new RequestExecution(cluster, change, this)
                .run(
                        new Depend(
                                vm.orElseThrow(),
                                vm(cluster, on.given().getFirst(), names),
                                variant));
    }

    private int list(DependencyGraph graph, Optional<String> vm) {
        Dependencies listed = vm.map(graph::around).orElseGet(graph::dependencies);
        print(
                change.format.render(
                        () -> listed,
                        () -> DependencyTree.format(graph, listed, change.display.display())));
        return CommandLine.ExitCode.OK;
    }
}
