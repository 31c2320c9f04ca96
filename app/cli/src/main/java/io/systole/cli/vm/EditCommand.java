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
import io.systole.control.definition.CopyChoice;
import io.systole.control.definition.Definition;
import io.systole.control.definition.DefinitionCopy;
import io.systole.control.definition.DomainHosts.Call;
import io.systole.control.definition.DomainHosts.Verb;
import io.systole.control.definition.HostUse;
import io.systole.control.definition.ParseResult;
import io.systole.control.migration.Hypervisor.Guest;
import io.systole.control.migration.PrecheckPolicy;
import io.systole.control.request.Request;
import io.systole.control.request.SyncDefinitions;
import io.systole.control.vm.VmResources;
import io.systole.model.GuestCapability;
import io.systole.model.NodeName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;

/// `systole edit`: changes the definition of a VM on all hosts, from an editor, a file or the running guest. With `--sync` it
/// only makes the copies equal. [DefinitionUpdate] explains the order of the steps.
///
/// The *authoritative* copy is the one that replaces the others: the newest, or that on the host named by `--from`. A VM's
/// `home` is the host on which it runs, or the local host if it is down.
final class EditCommand extends ClusterCommand {
    private final TextEditor editor;
    private final Values<String> names =
            options.positionalList("0..*", "VM", "The VM. With --sync any number (default: all).");
    private final Value<Path> file =
            options.named("--file")
                    .value(Path.class, "FILE", "The new definition (default: open $EDITOR).");
    private final Flag sync =
            options.named("--sync")
                    .flag("Only make the hosts' copies equal, and let Systole manage them.");
    private final Flag fromGuest =
            options.named("--from-guest")
                    .flag(
                            "Keep what was changed in the running guest: disks, interfaces, memory and CPUs.");
    private final Value<String> from =
            options.named("--from")
                    .text("HOST", "Start from the copy on this host (default: the newest).");
    private final Flag force =
            options.named("--force")
                    .flag(
                            "Accept a disk that seems to be local, missing or outdated, a copy of the definition that is older than the current version, and another firmware for the saved UEFI variables.");
    private final Value<Path> stateDirectory = LibvirtTakeover.option(options);
    private final Flag resetTpm =
            options.named("--reset-tpm")
                    .flag(
                            "Give up the TPM state of a stopped VM. It gets a new TPM, without its keys.");
    private final Flag resetNvram =
            options.named("--reset-nvram")
                    .flag(
                            "Give up the UEFI variables of a stopped VM. It gets the firmware's defaults.");
    private final ChangeOptions change = new ChangeOptions(options);

    EditCommand(ClusterAccess access, TextEditor editor) {
        super(access);
        this.editor = editor;
        describe(
                "edit",
                "Change the definition of a VM on all hosts.",
                TargetHosts.EXIT_CODES,
                "  systole edit web",
                "  systole edit web --file web.xml",
                "  systole edit web --from-guest",
                "  systole edit --sync");
    }

    @Override
    public Integer call() throws InterruptedException {
        checkUsage();
        var hosts = TargetHosts.of(this);
        List<Guest> guests = PrecheckPolicy.defined(hosts.cluster.snapshot(), hosts.here);
        List<String> vmNames = guests.stream().map(Guest::resource).toList();
        for (String name : names.given()) known("VM of libvirt or Xen", name, vmNames);
        List<ConfiguredVm> vms = ConfiguredVm.among(hosts, guests, names.given());
        // A trivial call, which only finds out which hosts answer.
        hosts.survey(new Call(Verb.LOCATE, "/"));
        // Only `--sync --from HOST` for a single VM can amount to an edit.
        if (sync.isGiven() && (vms.size() != 1 || from.given().isEmpty()))
            return sync(hosts, vms, readCopies(hosts, vms));
        ConfiguredVm vm = vms.getFirst();
        if (sync.isGiven()) return distributeNamedCopy(hosts, vm, readCopies(hosts, vms));
        Optional<String> overwriting = VmResources.overwritingParameter(vm.guest());
        // With a parameter such as `save_config_on_stop` the agent writes the definition file
        // itself. So for --from-guest it is enough to distribute that file, and an edit is refused.
        // `ADOPTED_DEVICES` means that --from-guest works under the VM's hypervisor.
        if (overwriting.isPresent()
                && fromGuest.isGiven()
                && vm.guest().kind().has(GuestCapability.ADOPTED_DEVICES))
            return sync(hosts, vms, readCopies(hosts, vms));
        if (overwriting.isPresent())
            throw new Failure(
                    ExitCodes.BLOCKED,
                    "The agent of %s overwrites its definition (%s). Remove that parameter first."
                            .formatted(vm.id(), overwriting.get()));
        if (fromGuest.isGiven()) return adoptFromGuest(hosts, vm, readCopies(hosts, vms));
        return file.given().isPresent()
                ? replace(hosts, vm, file.given().get(), readCopies(hosts, vms))
                : editInEditor(hosts, vm);
    }

    private void checkUsage() {
        if (sync.isGiven() ? file.given().isPresent() : names.given().size() != 1)
            throw new Failure(Failure.USAGE, "Name one VM to edit, or use --sync without --file.");
        if (fromGuest.isGiven() && (sync.isGiven() || file.given().isPresent()))
            throw new Failure(
                    Failure.USAGE, "--from-guest can't be combined with --file or --sync.");
        if (!state().resets().isEmpty() && names.given().size() != 1)
            throw new Failure(Failure.USAGE, "Name the one VM whose state is to be reset.");
    }

    private Optional<NodeName> namedHost(TargetHosts hosts) {
        return from.given().map(it -> host(hosts.cluster, it));
    }

    /// Reads the VMs' definition files from the hosts. It fails if the host to start from can't be reached.
    private DefinitionCopies readCopies(TargetHosts hosts, List<ConfiguredVm> vms) {
        for (ConfiguredVm vm : vms) {
            if (!vm.file().startsWith("/"))
                throw DefinitionLoader.invalid(
                        "The definition of %s, '%s', is not an absolute path."
                                .formatted(vm.id(), vm.file()));
            NodeName source = namedHost(hosts).orElse(vm.home());
            if (!hosts.answering().contains(source))
                throw new Failure(
                        Failure.UNAVAILABLE,
                        "%s can't be reached. --from names another host.".formatted(source));
        }
        var storage = new StorageLocator(hosts, vms.stream().map(ConfiguredVm::file));
        var fileHosts = new LinkedHashMap<String, DefinitionCopies.FileHosts>();
        for (ConfiguredVm vm : vms)
            fileHosts.put(vm.file(), storage.fileHosts(vm.file(), vm.home()));
        return new DefinitionCopies(hosts, fileHosts);
    }

    /// Chooses the authoritative copy. `--from` is ignored on shared storage, where all hosts use the same file.
    private Optional<CopyChoice.Chosen> choose(
            TargetHosts hosts,
            ConfiguredVm vm,
            SequencedMap<NodeName, DefinitionCopy> copies,
            boolean isShared) {
        return vm.choose(copies, namedHost(hosts).filter(_ -> !isShared), force.isGiven());
    }

    /// Returns the authoritative copy of the VM's definition, and fails if no host has one.
    private CopyChoice.Chosen current(TargetHosts hosts, ConfiguredVm vm, DefinitionCopies copies) {
        return choose(hosts, vm, copies.of(vm.file()), copies.isShared(vm.file()))
                .orElseThrow(() ->
                        new Failure(
                                Failure.NO_INPUT,
                                "No host has %1$s. Give a definition: systole edit %2$s --file FILE"
                                        .formatted(vm.file(), vm.id())));
    }

    private Optional<String> stateDirectory() {
        return stateDirectory.given().map(it -> it.toAbsolutePath().normalize().toString());
    }

    /// Returns the options that concern the TPM state and the UEFI variables.
    private StateOptions state() {
        var resets = new ArrayList<HostUse.Role>();
        if (resetTpm.isGiven()) resets.add(HostUse.Role.TPM_STATE);
        if (resetNvram.isGiven()) resets.add(HostUse.Role.NVRAM);
        return new StateOptions(stateDirectory(), resets, fromGuest.isGiven());
    }

    /// Gives all hosts the authoritative copy of each definition, without an edit.
    private int sync(TargetHosts hosts, List<ConfiguredVm> vms, DefinitionCopies copies)
            throws InterruptedException {
        var chosen = new LinkedHashMap<ConfiguredVm, CopyChoice.Chosen>();
        var definitions = new LinkedHashMap<ConfiguredVm, Definition>();
        var remarks = new ArrayList<String>();
        for (ConfiguredVm vm : vms) {
            var copy = current(hosts, vm, copies);
            String origin = copy.host() + ":" + vm.file();
            boolean isEverywhere = copies.isEverywhere(vm.file(), copy.copy());
            // Skip a file that Systole can't parse, if all hosts have it already.
            if (isEverywhere
                    && Definition.parse(vm.kind(), copy.copy().text())
                            instanceof ParseResult.Invalid invalid) {
                remarks.add(
                        "Warning: %s is left as it is. %s".formatted(vm.id(), invalid.in(origin)));
                continue;
            }
            chosen.put(vm, copy);
            definitions.put(vm, DefinitionLoader.parse(vm.kind(), copy.copy().text(), origin));
        }
        var storage =
                new StorageLocator(
                        hosts,
                        definitions.values().stream()
                                .filter(it -> !it.stateFiles().isEmpty())
                                .flatMap(it -> LibvirtTakeover.sources(it, stateDirectory())));
        var update = new DefinitionUpdate(hosts, copies, storage, state());
        var differing = new ArrayList<String>();
        // For each VM, the resources that provide the storage of a new state directory.
        var needs = new LinkedHashMap<String, List<String>>();
        definitions.forEach((vm, definition) -> {
            String origin = Objects.requireNonNull(chosen.get(vm)).host().value();
            // --force accepts an outdated disk only for VMs that are named, never for all at once.
            var result =
                    update.plan(
                            vm,
                            definition,
                            /* former= */ Optional.of(definition),
                            origin,
                            /* acceptsOutdated= */ force.isGiven() && !names.given().isEmpty());
            if (result.isChanged()) differing.add(vm.id());
            if (result.isChanged() && stateDirectory.given().isPresent())
                needs.put(vm.id(), result.storage());
        });
        remarks.addAll(0, update.remarks());
        return submit(hosts, new SyncDefinitions(differing, needs, remarks), update);
    }

    /// Distributes the copy that `--from` names. If the guest runs and the copy was edited by hand, the copy is treated as an
    /// edit. Otherwise the disks in the definition would be reverted to the disks of the running guest.
    private int distributeNamedCopy(TargetHosts hosts, ConfiguredVm vm, DefinitionCopies copies)
            throws InterruptedException {
        var chosen = current(hosts, vm, copies);
        Optional<DefinitionCopy> differingOnGuestHost =
                vm.host()
                        .map(copies.of(vm.file())::get)
                        .filter(it -> !it.digest().equals(chosen.copy().digest()));
        // A copy edited by hand has no version.
        if (differingOnGuestHost.isEmpty() || chosen.copy().version().isPresent())
            return sync(hosts, List.of(vm), copies);
        var edit = new DefinitionEdit(hosts, vm, differingOnGuestHost, force.isGiven());
        Definition definition =
                DefinitionLoader.parse(
                        vm.kind(), chosen.copy().text(), chosen.host() + ":" + vm.file());
        return checkAndSubmit(hosts, edit, edit.to(definition), copies, chosen.host().value());
    }

    /// Opens the definition in the editor, and applies the result. After a failure, or with `--plan`, the edited file is
    /// kept.
    private int editInEditor(TargetHosts hosts, ConfiguredVm vm) throws InterruptedException {
        String before = current(hosts, vm, readCopies(hosts, List.of(vm))).copy().text();
        // U+FFFD stands for bytes that could not be decoded, which saving the text would destroy.
        if (before.contains("\uFFFD"))
            throw DefinitionLoader.invalid(
                    vm.file() + " is not UTF-8. Convert it, and use --file.");
        Path edited = editor.edit(before, vm.id(), vm.kind().extension);
        String kept =
                "Your version is in %s. To use it: systole edit %s --file %s"
                        .formatted(edited, vm.id(), edited);
        try {
            // The VM may have moved, and its notes may have changed.
            ConfiguredVm now = ConfiguredVm.among(hosts, List.of(vm.guest()), List.of()).getFirst();
            DefinitionCopies copies = readCopies(hosts, List.of(now));
            if (!current(hosts, now, copies).copy().text().equals(before))
                throw new Failure(
                        ExitCodes.FAILED,
                        "Somebody else, or a snapshot, has changed %s meanwhile."
                                .formatted(vm.file()));
            int exitCode = replace(hosts, now, edited, copies);
            if (change.plan.isGiven() || !edited.toFile().delete()) err().println(kept);
            return exitCode;
        } catch (Failure failure) {
            throw new Failure(failure.exitCode(), failure.getMessage() + "\n" + kept);
        }
    }

    /// Makes the text of the file `source` the new definition. If nothing changes, the copies are only made equal.
    private int replace(TargetHosts hosts, ConfiguredVm vm, Path source, DefinitionCopies copies)
            throws InterruptedException {
        String text = DefinitionLoader.read(source);
        var others = copies.of(vm.file());
        // The file may be a host's copy that was edited in place. Such a copy is the new text, so
        // it must not be chosen as the former one.
        others.values().removeIf(it -> it.text().equals(text) && it.version().isEmpty());
        Optional<DefinitionCopy> before =
                choose(hosts, vm, others, copies.isShared(vm.file()))
                        .map(CopyChoice.Chosen::copy)
                        .or(() -> copies.of(vm.file()).values().stream().findFirst());
        if (before.filter(it -> it.text().equals(text)).isPresent())
            return sync(hosts, List.of(vm), copies);
        Definition definition =
                DefinitionLoader.validate(hosts, vm.kind(), text, source.toString());
        var edit = new DefinitionEdit(hosts, vm, before, force.isGiven());
        return checkAndSubmit(
                hosts,
                edit,
                edit.to(definition),
                copies,
                file.given().map(Path::toString).orElse("the editor"));
    }

    /// Writes the running guest's changes into the definition, for `--from-guest`.
    private int adoptFromGuest(TargetHosts hosts, ConfiguredVm vm, DefinitionCopies copies)
            throws InterruptedException {
        DefinitionCopy before = current(hosts, vm, copies).copy();
        var edit = new DefinitionEdit(hosts, vm, Optional.of(before), force.isGiven());
        DefinitionEdit.Change adopted = edit.toGuest();
        if (adopted.definition().text().equals(before.text()))
            return sync(hosts, List.of(vm), copies);
        return checkAndSubmit(hosts, edit, adopted, copies, "the running guest");
    }

    /// Checks an edit, and submits it.
    ///
    /// @param origin where the new text comes from, as the plan shows it
    private int checkAndSubmit(
            TargetHosts hosts,
            DefinitionEdit edit,
            DefinitionEdit.Change wanted,
            DefinitionCopies copies,
            String origin)
            throws InterruptedException {
        edit.checkStateFormats(wanted.definition(), state().resets());
        var storage =
                new StorageLocator(
                        hosts, LibvirtTakeover.sources(wanted.definition(), stateDirectory()));
        var update = new DefinitionUpdate(hosts, copies, storage, state());
        return submit(hosts, edit.request(wanted, storage, update, origin), update);
    }

    /// Submits the request, and writes the files on the hosts once the CIB has been changed.
    private int submit(TargetHosts hosts, Request request, DefinitionUpdate update)
            throws InterruptedException {
        return new RequestExecution(hosts.cluster, change, this)
                .run(
                        request,
                        new RequestExecution.Steps() {
                            @Override
                            public void afterChange() {
                                update.carryOut();
                            }
                        });
    }
}
