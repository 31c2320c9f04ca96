package io.systole.cli.vm;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.Options.Values;
import io.systole.cli.request.ChangeOptions;
import io.systole.cli.request.RequestExecution;
import io.systole.control.request.lifecycle.StateOptions;
import io.systole.control.request.lifecycle.TargetHosts;
import io.systole.control.request.lifecycle.VmFailure;
import io.systole.control.request.lifecycle.VmImporter;
import io.systole.control.request.lifecycle.VmProcedure;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// `systole add`: puts libvirt or Xen domains under the cluster's control. It parses the options; [VmImporter] does the work.
final class AddCommand extends VmCommand {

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
    private final Value<Path> stateDirectory = stateDirectoryOption();
    private final ChangeOptions change = new ChangeOptions(options);

    AddCommand(ClusterAccess access) {
        super(access);
        describe(
                "add",
                "Put VMs under the cluster's control, without a restart.",
                EXIT_CODES,
                "  systole add db app",
                "  systole add --file web.xml --plan");
    }

    @Override
    int run() throws InterruptedException {
        if (names.given().isEmpty() == file.given().isEmpty())
            throw VmFailure.usage("Name either domains or --file.");
        if (id.given().isPresent() && names.given().size() > 1)
            throw VmFailure.usage("--name is for a single domain.");
        var state =
                new StateOptions(
                        absolute(stateDirectory),
                        /* resets= */ List.of(),
                        /* takesGuest= */ false,
                        UUID::randomUUID);
        var choices =
                new VmImporter.Choices(
                        id.given(),
                        absolute(directory),
                        state,
                        parameters(),
                        stopped.isGiven(),
                        force.isGiven());
        TargetHosts hosts = targetHosts();
        VmProcedure procedure = plan(hosts, choices);
        return new RequestExecution(hosts.cluster, change, this).run(procedure);
    }

    private VmProcedure plan(TargetHosts hosts, VmImporter.Choices choices) {
        if (file.given().isEmpty())
            return VmImporter.ofDomains(hosts, choices, names.given().stream().distinct().toList());
        Path path = file.given().get();
        return VmImporter.ofFile(
                hosts, choices, read(path), absolute(file).orElseThrow(), path.toString());
    }

    private Map<String, String> parameters() {
        var all = new LinkedHashMap<String, String>();
        for (String text : parameters.given()) {
            if (!text.matches("\\w+=\\P{Cntrl}*"))
                throw VmFailure.usage("--param needs NAME=VALUE, not '%s'.".formatted(text));
            String[] pair = text.split("=", 2);
            if (List.of("config", "xmfile", "name", "hypervisor").contains(pair[0]))
                throw VmFailure.usage(
                        "--param can't set %s, by which the agent finds the guest."
                                .formatted(pair[0]));
            all.put(pair[0], pair[1]);
        }
        return all;
    }
}
