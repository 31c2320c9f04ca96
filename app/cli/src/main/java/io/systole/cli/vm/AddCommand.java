package io.systole.cli.vm;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.Options.Values;
import io.systole.cli.request.ChangeOptions;
import io.systole.cli.request.RequestExecution;
import io.systole.cli.vm.Domains.Found;
import io.systole.control.definition.Definition;
import io.systole.control.definition.Definition.Disk;
import io.systole.control.definition.Definition.Kind;
import io.systole.control.definition.DomainFact.Fact;
import io.systole.control.definition.DomainHosts.Call;
import io.systole.control.definition.DomainHosts.Verb;
import io.systole.control.request.AddVms;
import io.systole.control.vm.NewVm;
import io.systole.control.vm.VmResources;
import io.systole.model.NodeName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// `systole add`. It copies the definitions, switches off the autostart, and creates the resources last: an agent can't see a guest
/// without its definition.
final class AddCommand extends ClusterCommand {
    private static final String REPEAT =
            "The cluster is unchanged. Repeat the command to continue.";

    private final Values<String> names =
            options.unnamedList("0..*", "DOMAIN", "A libvirt domain or Xen guest on any host.");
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
            options.named("--force").flag("Accept a disk that seems to be local or missing.");
    private final ChangeOptions change = new ChangeOptions(options);

    AddCommand(ClusterAccess access) {
        super(access);
        describe(
                "add",
                "Put VMs under the cluster's control, without a restart.",
                Hosts.EXIT_CODES,
                "  systole add db app",
                "  systole add --file web.xml --plan");
    }

    @Override
    public Integer call() throws InterruptedException {
        if (names.given().isEmpty() == file.given().isEmpty())
            throw usage("Name either domains or --file.");
        if (id.given().isPresent() && names.given().size() > 1)
            throw usage("--name is for a single domain.");
        Map<String, String> given = parameters();
        var hosts = Hosts.of(this);
        Optional<Found> fromFile = file.given().map(it -> read(hosts, it));
        List<String> wanted =
                fromFile.map(it -> List.of(it.definition().name()))
                        .orElseGet(() -> names.given().stream().distinct().toList());
        var addition = new Addition(hosts, new Domains(hosts, wanted));
        wanted.forEach(it -> addition.add(it, fromFile));
        return addition.run(given);
    }

    private static Found read(Hosts hosts, Path path) {
        String text = Definitions.read(path);
        Definition definition = Definitions.validate(hosts, Kind.of(text), text, path.toString());
        if (definition.name().isEmpty())
            throw Definitions.invalid(path + ": the setting name is missing.");
        return new Found(
                definition,
                hosts.here,
                path.toAbsolutePath().normalize().toString(),
                path.toString());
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

    private static Failure usage(String message) {
        return new Failure(Failure.USAGE, message);
    }

    private final class Addition {
        private record Candidate(
                String id, Found found, Optional<NodeName> host, List<Disk> disks) {
            NodeName home() {
                return host.orElse(found.home());
            }
        }

        private final Hosts hosts;
        private final Domains domains;
        private final VmResources resources;
        private final List<String> ids = new ArrayList<>();
        private final List<Candidate> candidates = new ArrayList<>();
        private final List<String> remarks = new ArrayList<>();
        private final Map<NodeName, List<Call>> autostarts = new LinkedHashMap<>();

        Addition(Hosts hosts, Domains domains) {
            this.hosts = hosts;
            this.domains = domains;
            this.resources = new VmResources(hosts.cluster.snapshot());
        }

        void add(String domain, Optional<Found> fromFile) {
            String name = id.given().orElse(domain);
            Optional<String> owner = domains.owner(domain);
            if (owner.isPresent() && id.given().isPresent() && !owner.get().equals(name))
                throw usage(
                        "The cluster has the domain %s already, as the resource %s."
                                .formatted(domain, owner.get()));
            ids.add(owner.orElse(name));
            if (owner.isPresent()) return;
            Found found = fromFile.orElseGet(() -> domains.find(domain));
            if (!Definition.isUsableName(domain))
                throw usage(
                        "The resource agents can't handle the domain name '%s'. Rename the domain: use letters, digits and _.+@:- but not digits alone."
                                .formatted(domain));
            if (!name.matches("[A-Za-z_][\\w.-]*"))
                throw usage(
                        "'%s' is not a valid name for a resource: it begins with a letter, and has only letters, digits and _.- in it. Choose one with --name."
                                .formatted(name));
            if (resources.isTaken(name))
                throw usage(
                        "The name '%s' is taken in the cluster's configuration. Choose another with --name."
                                .formatted(name));
            if (!stopped.isGiven()) domains.requireKnownState(domain);
            candidates.add(
                    new Candidate(
                            name, found, domains.host(domain), domains.disks(found.definition())));
            found.definition().warnings().forEach(it -> remarks.add("Warning: " + it));
            domains.about(domain, Fact.SNAPSHOTS)
                    .forEach(it ->
                            remarks.add(
                                    "Warning: libvirt refuses to migrate %1$s while it has snapshots. On %2$s, see: virsh snapshot-list %1$s"
                                            .formatted(domain, it.host())));
            domains.about(domain, Fact.AUTOSTART)
                    .forEach(it -> {
                        remarks.add(
                                "The autostart of %s on %s is switched off."
                                        .formatted(domain, it.host()));
                        autostarts
                                .computeIfAbsent(it.host(), _ -> new ArrayList<>())
                                .add(
                                        new Call(
                                                Verb.DISABLE_AUTOSTART,
                                                it.file().isEmpty() ? domain : it.file()));
                    });
        }

        /// A file stays where it is if that is shared storage, or Xen's own directory.
        private String path(Candidate vm, Storage storage) {
            String own = vm.found().file();
            boolean stays =
                    directory.given().isEmpty()
                            && !own.isEmpty()
                            && (own.matches("/etc/xen/(vm/)?[^/]+")
                                    || storage.isShared(own, vm.found().home()));
            String path = stays ? own : usualPath(vm);
            if (!path.matches("/[\\p{L}\\w./+@:-]+"))
                throw usage(
                        "The resource agents can't handle the path '%s'. Choose another with --directory."
                                .formatted(path));
            if (path.matches("/etc/(libvirt/qemu|xen/auto)/.*"))
                throw usage(
                        "%s belongs to the hypervisor. Choose another place with --directory."
                                .formatted(path));
            domains.user(path)
                    .ifPresent(it -> {
                        throw usage(
                                "%s is the definition of %s. Choose another place with --directory."
                                        .formatted(path, it));
                    });
            return path;
        }

        private String usualPath(Candidate vm) {
            Definition definition = vm.found().definition();
            String place =
                    directory
                            .given()
                            .map(it -> it.toAbsolutePath().normalize().toString())
                            .orElseGet(() -> resources.directory(definition.kind()));
            return place + "/" + definition.name() + definition.kind().extension;
        }

        private Stream<String> sources(Candidate vm) {
            return Stream.concat(
                            vm.disks().stream().map(Disk::source),
                            Stream.of(usualPath(vm), vm.found().file()))
                    .filter(it -> !it.isEmpty());
        }

        int run(Map<String, String> given) throws InterruptedException {
            var storage = new Storage(hosts, candidates.stream().flatMap(this::sources));
            var vms = new ArrayList<NewVm>();
            var keepers = new LinkedHashMap<String, List<NodeName>>();
            for (Candidate vm : candidates) {
                String path = path(vm, storage);
                List<String> needs =
                        Stream.concat(
                                        storage
                                                .resources(
                                                        vm.id(),
                                                        vm.disks(),
                                                        vm.home(),
                                                        force.isGiven())
                                                .stream(),
                                        storage.resource(path, vm.home()).stream())
                                .distinct()
                                .toList();
                keepers.put(path, storage.keepers(path, vm.home()));
                vms.add(new NewVm(vm.id(), vm.found().definition(), path, vm.host(), needs, given));
            }
            var copies = new DefinitionCopies(hosts, keepers);
            for (int i = 0; i < vms.size(); i++)
                copies.plan(
                        vms.get(i).file(),
                        vms.get(i).definition().text(),
                        candidates.get(i).found().origin());
            remarks.addAll(0, copies.remarks());
            var execution = new RequestExecution(hosts.cluster, change, AddCommand.this);
            var histories = new HistoryEraser(hosts.cluster, REPEAT);
            return execution.run(
                    new AddVms(ids, vms, stopped.isGiven(), remarks),
                    new RequestExecution.Steps() {
                        private boolean isPrepared;

                        @Override
                        public void beforeChange() throws InterruptedException {
                            if (isPrepared) return;
                            copies.write(REPEAT);
                            hosts.change(autostarts, REPEAT);
                            // With the history of a former resource of this name, a host would not
                            // be probed.
                            histories.erase(ids);
                            isPrepared = true;
                        }

                        @Override
                        public void afterChange() throws InterruptedException {
                            histories.endRelease();
                        }
                    });
        }
    }
}
