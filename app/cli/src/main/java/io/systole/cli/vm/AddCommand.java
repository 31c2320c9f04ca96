package io.systole.cli.vm;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.Options.Values;
import io.systole.cli.request.ChangeOptions;
import io.systole.cli.request.RequestExecution;
import io.systole.cli.vm.DomainInventory.Found;
import io.systole.control.definition.Definition;
import io.systole.control.definition.Definition.Kind;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `systole add`: puts libvirt or Xen domains under the cluster's control. It parses the options; [VmImporter] does the work.
final class AddCommand extends ClusterCommand {

    private final Values<String> names =
            options.positionalList("0..*", "DOMAIN", "A libvirt domain or Xen guest on any host.");
    private final Value<Path> file =
            options.named("--file")
                    .value(
                            Path.class,
                            "FILE",
                            "A domain XML or an xl configuration, instead of a domain.");
    private final Value<String> id =
            options.named("--name")
                    .text("NAME", "The name of the resource (default: that of the domain).");
    private final Value<Path> directory =
            options.named("--directory")
                    .value(
                            Path.class,
                            "DIR",
                            "Where the hosts keep the definition (default: with those of the other VMs).");
    private final Values<String> parameters =
            options.named("--param").texts("NAME=VALUE", "A parameter of the resource agent.");
    private final Flag stopped =
            options.named("--stopped").flag("Don't start a guest that is shut off.");
    private final Flag force =
            options.named("--force")
                    .flag(
                            "Accept a disk that seems to be local or missing, and TPM state or UEFI variables that can't be kept safe.");
    private final Value<Path> stateDirectory = LibvirtTakeover.option(options);
    private final ChangeOptions change = new ChangeOptions(options);

    AddCommand(ClusterAccess access) {
        super(access);
        describe(
                "add",
                "Put VMs under the cluster's control, without a restart.",
                TargetHosts.EXIT_CODES,
                "  systole add db app",
                "  systole add --file web.xml --plan");
    }

    @Override
    public Integer call() throws InterruptedException {
        if (names.given().isEmpty() == file.given().isEmpty())
            throw usage("Name either domains or --file.");
        if (id.given().isPresent() && names.given().size() > 1)
            throw usage("--name is for a single domain.");
        Map<String, String> agentParameters = parameters();
        var hosts = TargetHosts.of(this);
        Optional<Found> fromFile = file.given().map(it -> read(hosts, it));
        List<String> wanted =
                fromFile.map(it -> List.of(it.definition().name()))
                        .orElseGet(() -> names.given().stream().distinct().toList());
        var importer =
                new VmImporter(
                        hosts,
                        new DomainInventory(hosts, wanted),
                        new VmImporter.Choices(
                                id.given(),
                                directory.given().map(AddCommand::absolute),
                                stateDirectory.given().map(AddCommand::absolute),
                                agentParameters,
                                stopped.isGiven(),
                                force.isGiven()));
        wanted.forEach(it -> importer.add(it, fromFile));
        return importer.run(new RequestExecution(hosts.cluster, change, this));
    }

    private static String absolute(Path path) {
        return path.toAbsolutePath().normalize().toString();
    }

    private static Found read(TargetHosts hosts, Path path) {
        String text = DefinitionLoader.read(path);
        Definition definition =
                DefinitionLoader.validate(hosts, Kind.of(text), text, path.toString());
        if (definition.name().isEmpty())
            throw DefinitionLoader.invalid(path + ": the setting name is missing.");
        return new Found(definition, hosts.here, absolute(path), path.toString());
    }

    private Map<String, String> parameters() {
        var all = new LinkedHashMap<String, String>();
        for (String text : parameters.given()) {
            if (!text.matches("\\w+=\\P{Cntrl}*"))
                throw usage("--param needs NAME=VALUE, not '%s'.".formatted(text));
            String[] pair = text.split("=", 2);
            if (List.of("config", "xmfile", "name", "hypervisor").contains(pair[0]))
                throw usage(
                        "--param can't set %s, by which the agent finds the guest."
                                .formatted(pair[0]));
            all.put(pair[0], pair[1]);
        }
        return all;
    }

    static Failure usage(String message) {
        return new Failure(Failure.USAGE, message);
    }
}
