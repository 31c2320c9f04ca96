package io.systole.cli.vm;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.Options.Values;
import io.systole.cli.request.ChangeOptions;
import io.systole.cli.request.RequestExecution;
import io.systole.control.definition.Definition;
import io.systole.control.definition.Definition.Disk;
import io.systole.control.definition.Definition.Kind;
import io.systole.control.definition.DomainHosts.Call;
import io.systole.control.definition.DomainHosts.Verb;
import io.systole.control.edit.ActiveOnHost;
import io.systole.control.migration.Hypervisor.Guest;
import io.systole.control.migration.Preflight;
import io.systole.control.request.EditVm;
import io.systole.control.request.Request;
import io.systole.control.request.SyncDefinitions;
import io.systole.control.view.Snapshot;
import io.systole.model.NodeName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// `systole edit`. It changes the CIB before the files: a repetition can see which files remain to be written, but not that the CIB
/// has missed an edit.
final class EditCommand extends ClusterCommand {
    /// @param home the host whose copy counts
    private record Vm(Guest guest, String file, NodeName home) {
        String id() {
            return guest.resource();
        }

        Kind kind() {
            return guest.isXen() ? Kind.XEN : Kind.LIBVIRT;
        }
    }

    private final Editor editor;
    private final Values<String> names =
            options.unnamedList("0..*", "VM", "The VM. With --sync any number (default: all).");
    private final Value<Path> file =
            options.named("--file")
                    .value(Path.class, "FILE", "The new definition (default: open $EDITOR).");
    private final Flag sync =
            options.named("--sync").flag("Only copy the definition to the other hosts.");
    private final Value<String> from =
            options.named("--from")
                    .text(
                            "HOST",
                            "Start from the copy on this host (default: where the VM runs, or here).");
    private final Flag force =
            options.named("--force").flag("Accept a disk that seems to be local or missing.");
    private final ChangeOptions change = new ChangeOptions(options);

    EditCommand(ClusterAccess access, Editor editor) {
        super(access);
        this.editor = editor;
        describe(
                "edit",
                "Change the definition of a VM on all hosts.",
                Hosts.EXIT_CODES,
                "  systole edit web",
                "  systole edit web --file web.xml",
                "  systole edit --sync");
    }

    @Override
    public Integer call() throws InterruptedException {
        if (sync.isGiven() ? file.given().isPresent() : names.given().size() != 1)
            throw new Failure(Failure.USAGE, "Name one VM to edit, or use --sync without --file.");
        var hosts = Hosts.of(this);
        List<Vm> vms = vms(hosts);
        hosts.survey(new Call(Verb.LOCATE, "/"));
        if (sync.isGiven()) return sync(hosts, vms, copies(hosts, vms));
        Vm vm = vms.getFirst();
        if (hosts.cluster
                .snapshot()
                .observe()
                .agent(vm.id())
                .filter(it -> it.overwritesDefinition(vm.guest().parameters()))
                .isPresent())
            throw new Failure(
                    ExitCodes.BLOCKED,
                    "The agent of %s overwrites its definition (save_config_on_stop or sync_config_on_stop). Remove that parameter, or change the guest with virsh."
                            .formatted(vm.id()));
        return file.given().isPresent()
                ? replace(hosts, vm, file.given().get(), copies(hosts, vms))
                : edit(hosts, vm);
    }

    private List<Vm> vms(Hosts hosts) {
        Snapshot cluster = hosts.cluster.snapshot();
        List<Guest> guests = Preflight.defined(cluster, hosts.here);
        names.given()
                .forEach(it ->
                        known(
                                "VM of libvirt or Xen",
                                it,
                                guests.stream().map(Guest::resource).toList()));
        var active = ActiveOnHost.in(cluster.document());
        Optional<NodeName> chosen = from.given().map(it -> host(hosts.cluster, it));
        List<NodeName> online = hosts.online();
        return guests.stream()
                .filter(it -> names.given().isEmpty() || names.given().contains(it.resource()))
                .map(guest ->
                        new Vm(
                                guest,
                                guest.definition().orElseThrow(),
                                chosen.or(() ->
                                                online.stream()
                                                        .filter(it ->
                                                                active.on(it)
                                                                        .contains(guest.resource()))
                                                        .findFirst())
                                        .orElse(hosts.here)))
                .toList();
    }

    private static DefinitionCopies copies(Hosts hosts, List<Vm> vms) {
        for (Vm vm : vms) {
            if (!vm.file().startsWith("/"))
                throw Definitions.invalid(
                        "The definition of %s, '%s', is not an absolute path."
                                .formatted(vm.id(), vm.file()));
            if (!hosts.answering().contains(vm.home()))
                throw new Failure(
                        Failure.UNAVAILABLE,
                        "%s can't be reached. --from names another host.".formatted(vm.home()));
        }
        var storage = new Storage(hosts, vms.stream().map(Vm::file));
        var keepers = new LinkedHashMap<String, List<NodeName>>();
        vms.forEach(vm -> keepers.put(vm.file(), storage.keepers(vm.file(), vm.home())));
        return new DefinitionCopies(hosts, keepers);
    }

    private static String text(Vm vm, DefinitionCopies copies) {
        return copies.text(vm.file())
                .orElseThrow(() ->
                        new Failure(
                                Failure.NO_INPUT,
                                "No host has %1$s. Give a definition: systole edit %2$s --file FILE"
                                        .formatted(vm.file(), vm.id())));
    }

    private int sync(Hosts hosts, List<Vm> vms, DefinitionCopies copies)
            throws InterruptedException {
        var differing = new ArrayList<String>();
        for (Vm vm : vms) {
            String text = text(vm, copies);
            NodeName source = copies.source(vm.file()).orElseThrow();
            if (!copies.plan(vm.file(), text, source.value())) continue;
            Definitions.parse(vm.kind(), text, source + ":" + vm.file());
            differing.add(vm.id());
        }
        return run(hosts, new SyncDefinitions(differing, copies.remarks()), copies);
    }

    private int edit(Hosts hosts, Vm vm) throws InterruptedException {
        String before = text(vm, copies(hosts, List.of(vm)));
        if (before.contains("\uFFFD"))
            throw Definitions.invalid(vm.file() + " is not UTF-8. Convert it, and use --file.");
        Path edited = editor.edit(before, vm.id(), vm.kind().extension);
        String kept =
                "Your version is in %s. To use it: systole edit %s --file %s"
                        .formatted(edited, vm.id(), edited);
        try {
            DefinitionCopies copies = copies(hosts, List.of(vm));
            if (!text(vm, copies).equals(before))
                throw new Failure(
                        ExitCodes.FAILED,
                        "Somebody else has changed %s meanwhile.".formatted(vm.file()));
            int exitCode = replace(hosts, vm, edited, copies);
            if (change.plan.isGiven() || !edited.toFile().delete()) err().println(kept);
            return exitCode;
        } catch (Failure failure) {
            throw new Failure(failure.exitCode(), failure.getMessage() + "\n" + kept);
        }
    }

    private int replace(Hosts hosts, Vm vm, Path source, DefinitionCopies copies)
            throws InterruptedException {
        String text = Definitions.read(source);
        Optional<String> before = copies.text(vm.file());
        if (before.equals(Optional.of(text))) return sync(hosts, List.of(vm), copies);
        Definition definition = Definitions.validate(hosts, vm.kind(), text, source.toString());
        Optional<Definition> former =
                before.map(it -> Definition.parse(vm.kind(), it))
                        .filter(Definition.class::isInstance)
                        .map(Definition.class::cast);
        checkIdentity(hosts, vm, former, definition);
        var disks = new ArrayList<>(definition.disks());
        former.ifPresent(it -> disks.removeAll(it.disks()));
        List<String> needs =
                new Storage(hosts, disks.stream().map(Disk::source))
                        .resources(vm.id(), disks, vm.home(), force.isGiven());
        copies.plan(vm.file(), text, file.given().map(Path::toString).orElse("the editor"));
        var remarks = new ArrayList<>(copies.remarks());
        definition.warnings().stream()
                .filter(it -> former.filter(old -> old.warnings().contains(it)).isEmpty())
                .forEach(it -> remarks.add("Warning: " + it));
        return run(hosts, new EditVm(vm.id(), definition, needs, remarks), copies);
    }

    /// The agents find a guest by the name in the file. With another one they would start a second guest on the same disks.
    private static void checkIdentity(
            Hosts hosts, Vm vm, Optional<Definition> former, Definition definition) {
        if (former.isPresent() && former.get().name().equals(definition.name())) {
            if (former.get().uuid().isEmpty()
                    || former.get().uuid().equalsIgnoreCase(definition.uuid())) return;
            throw Definitions.invalid(
                    "The UUID of %s must stay %s.".formatted(vm.id(), former.get().uuid()));
        }
        if (former.isPresent())
            throw Definitions.invalid(
                    "The domain must keep its name, '%s'. To rename it: systole remove %s --stop, then systole add --file FILE"
                            .formatted(former.get().name(), vm.id()));
        var domains = new Domains(hosts, List.of());
        Optional<String> other = domains.owner(definition.name()).filter(it -> !it.equals(vm.id()));
        if (other.isPresent())
            throw Definitions.invalid(
                    "The domain '%s' belongs to %s.".formatted(definition.name(), other.get()));
        if (!ActiveOnHost.hosts(hosts.cluster.document(), vm.id()).isEmpty()
                && domains.host(definition.name()).isEmpty())
            throw Definitions.invalid(
                    "%s runs, but no running domain is named '%s'."
                            .formatted(vm.id(), definition.name()));
    }

    private int run(Hosts hosts, Request request, DefinitionCopies copies)
            throws InterruptedException {
        return new RequestExecution(hosts.cluster, change, this)
                .run(
                        request,
                        new RequestExecution.Steps() {
                            @Override
                            public void afterChange() {
                                copies.write(
                                        "The copies may differ now. Repeat the command to continue.");
                            }
                        });
    }
}
