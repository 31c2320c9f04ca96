package io.systole.cli.dependency;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Values;
import io.systole.cli.request.ChangeOptions;
import io.systole.cli.request.RequestExecution;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.request.change.Separate;
import java.util.List;

/// `systole separate`: keeps VMs on different hosts.
public final class SeparateCommand extends ClusterCommand {
    private final Values<String> resources =
            options.positionalList("VM", "Two or more VMs. The later ones give way.");
    private final Flag always =
            options.named("--always").flag("Even if one of them then has no host to run on.");
    private final Flag remove = options.named("--remove").flag("Let them share a host again.");
    private final ChangeOptions change = new ChangeOptions(options);

    public SeparateCommand(ClusterAccess access) {
        super(access);
        describe(
                "separate",
                "Keep VMs on different hosts.",
                ExitCodes.change(
                        "12:they must run together, --always can't be met, or the constraint also applies to others"),
                "  systole separate dns1 dns2             if possible",
                "  systole separate dns1 dns2 --always",
                "  systole separate dns1 dns2 --remove",
                "  systole depend                         lists these rules, too");
    }

    @Override
    public Integer call() throws InterruptedException {
        if (always.isGiven() && remove.isGiven())
            throw new Failure(Failure.USAGE, "Use either --always or --remove.");
        var request =
                new Separate(
                        resources.given(), Separate.Variant.of(always.isGiven(), remove.isGiven()));
        if (request.validationError().isPresent())
            throw new Failure(Failure.USAGE, request.validationError().get());
        var cluster = connect();
        List<String> names = NameLookup.movable(cluster.document());
        // Fails for an unknown name.
        for (String name : request.resources()) vm(cluster, name, names);
        return new RequestExecution(cluster, change, this).run(request);
    }
}
