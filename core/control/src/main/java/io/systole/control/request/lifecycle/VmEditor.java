package io.systole.control.request.lifecycle;

import io.systole.control.guest.definition.CopyChoice;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DefinitionCopy;
import io.systole.control.guest.definition.DomainHosts.Call;
import io.systole.control.guest.definition.DomainHosts.Verb;
import io.systole.control.guest.definition.ParseResult;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.vm.VmResources;
import io.systole.control.request.change.SyncDefinitions;
import io.systole.model.GuestCapability;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;

/// Plans `systole edit`: a new definition of a VM for all hosts, or equal copies of the present ones. [DefinitionUpdate] explains the
/// order of the steps. Only [#sync] is for more than one VM.
///
/// The *authoritative* copy is the one that replaces the others: the newest, or that on the host named by `--from`.
public final class VmEditor {
    /// A definition for the operator to change, with the extension for its file.
    public record Draft(String text, String extension) {}

    private final TargetHosts hosts;
    private final boolean areNamed;
    private final Optional<NodeName> from;
    private final boolean isForced;
    private final StateOptions state;
    private List<ConfiguredVm> vms;

    /// @param names the ids of some of [TargetHosts#guests]; empty for all
    public VmEditor(
            TargetHosts hosts,
            List<String> names,
            Optional<NodeName> from,
            boolean isForced,
            StateOptions state) {
        this.hosts = hosts;
        this.areNamed = !names.isEmpty();
        this.from = from;
        this.isForced = isForced;
        this.state = state;
        this.vms = ConfiguredVm.among(hosts, names);
        // A trivial call, which only finds out which hosts answer.
        hosts.survey(new Call(Verb.LOCATE, "/"));
    }

    /// Makes the copies equal. Only with `--from` and a single VM can that amount to an edit.
    public VmProcedure sync() {
        return vms.size() == 1 && from.isPresent()
                ? distributeNamedCopy(vms.getFirst(), readCopies())
                : distribute(readCopies());
    }

    /// Makes the text of a file the new definition.
    public VmProcedure replace(String text, String file) {
        return replacement(editable(), text, file, file, readCopies());
    }

    public Draft draft() {
        ConfiguredVm vm = editable();
        String text = current(vm, readCopies()).copy().text();
        // U+FFFD stands for bytes that could not be decoded, which saving the text would destroy.
        if (text.contains("\uFFFD"))
            throw VmFailure.invalid(vm.file() + " is not UTF-8. Convert it, and use --file.");
        return new Draft(text, vm.kind().extension);
    }

    /// Makes the text of a file the new definition, unless the draft from which it was made is no longer current.
    public VmProcedure replaceDraft(Draft draft, String text, String file) {
        // The VM may have moved, and its notes may have changed.
        vms = ConfiguredVm.among(hosts, List.of(vms.getFirst().id()));
        ConfiguredVm vm = editable();
        DefinitionCopies copies = readCopies();
        if (!current(vm, copies).copy().text().equals(draft.text()))
            throw new VmFailure(
                    VmFailure.Kind.FAILED,
                    "Somebody else, or a snapshot, has changed %s meanwhile.".formatted(vm.file()));
        return replacement(vm, text, file, "the editor", copies);
    }

    /// Returns the one VM, and fails if its agent would overwrite an edit.
    private ConfiguredVm editable() {
        ConfiguredVm vm = vms.getFirst();
        Optional<String> overwriting = VmResources.overwritingParameter(vm.guest());
        if (overwriting.isEmpty()) return vm;
        throw new VmFailure(
                VmFailure.Kind.BLOCKED,
                "The agent of %s overwrites its definition (%s). Remove that parameter first."
                        .formatted(vm.id(), overwriting.get()));
    }

    /// Reads the VMs' definition files from the hosts. It fails if the host to start from can't be reached.
    private DefinitionCopies readCopies() {
        for (ConfiguredVm vm : vms) {
            if (!vm.file().startsWith("/"))
                throw VmFailure.invalid(
                        "The definition of %s, '%s', is not an absolute path."
                                .formatted(vm.id(), vm.file()));
            NodeName source = from.orElse(vm.home());
            if (!hosts.answering().contains(source))
                throw new VmFailure(
                        VmFailure.Kind.UNREACHABLE,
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
            ConfiguredVm vm, SequencedMap<NodeName, DefinitionCopy> copies, boolean isShared) {
        return vm.choose(copies, from.filter(_ -> !isShared), isForced);
    }

    /// Returns the authoritative copy of the VM's definition, and fails if no host has one.
    private CopyChoice.Chosen current(ConfiguredVm vm, DefinitionCopies copies) {
        return choose(vm, copies.of(vm.file()), copies.isShared(vm.file()))
                .orElseThrow(() ->
                        new VmFailure(
                                VmFailure.Kind.NOT_FOUND,
                                "No host has %1$s. Give a definition: systole edit %2$s --file FILE"
                                        .formatted(vm.file(), vm.id())));
    }

    /// Gives all hosts the authoritative copy of each definition, without an edit.
    private VmProcedure distribute(DefinitionCopies copies) {
        var chosen = new LinkedHashMap<ConfiguredVm, CopyChoice.Chosen>();
        var definitions = new LinkedHashMap<ConfiguredVm, Definition>();
        var remarks = new ArrayList<String>();
        for (ConfiguredVm vm : vms) {
            var copy = current(vm, copies);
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
                                .flatMap(it -> LibvirtTakeover.sources(it, state.directory())));
        var update = new DefinitionUpdate(hosts, copies, storage, state);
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
                            /* acceptsOutdated= */ isForced && areNamed);
            if (result.isChanged()) differing.add(vm.id());
            if (result.isChanged() && state.directory().isPresent())
                needs.put(vm.id(), result.storage());
        });
        remarks.addAll(0, update.remarks());
        return new VmProcedure(
                new SyncDefinitions(differing, needs, remarks), () -> {}, update::carryOut);
    }

    /// Distributes the copy that `--from` names. If the guest runs and the copy was edited by hand, the copy is treated as an
    /// edit. Otherwise the disks in the definition would be reverted to the disks of the running guest.
    private VmProcedure distributeNamedCopy(ConfiguredVm vm, DefinitionCopies copies) {
        var chosen = current(vm, copies);
        Optional<DefinitionCopy> differingOnGuestHost =
                vm.host()
                        .map(copies.of(vm.file())::get)
                        .filter(it -> !it.digest().equals(chosen.copy().digest()));
        // A copy edited by hand has no version.
        if (differingOnGuestHost.isEmpty() || chosen.copy().version().isPresent())
            return distribute(copies);
        var edit = new DefinitionEdit(hosts, vm, differingOnGuestHost, isForced);
        Definition definition =
                DefinitionLoader.parse(
                        vm.kind(), chosen.copy().text(), chosen.host() + ":" + vm.file());
        return checked(edit, edit.to(definition), copies, chosen.host().value());
    }

    /// Makes the text of the file `source` the new definition. If nothing changes, the copies are only made equal.
    private VmProcedure replacement(
            ConfiguredVm vm, String text, String source, String origin, DefinitionCopies copies) {
        var others = copies.of(vm.file());
        // The file may be a host's copy that was edited in place. Such a copy is the new text, so
        // it must not be chosen as the former one.
        others.values().removeIf(it -> it.text().equals(text) && it.version().isEmpty());
        Optional<DefinitionCopy> before =
                choose(vm, others, copies.isShared(vm.file()))
                        .map(CopyChoice.Chosen::copy)
                        .or(() -> copies.of(vm.file()).values().stream().findFirst());
        if (before.filter(it -> it.text().equals(text)).isPresent()) return distribute(copies);
        Definition definition = DefinitionLoader.validate(hosts, vm.kind(), text, source);
        var edit = new DefinitionEdit(hosts, vm, before, isForced);
        return checked(edit, edit.to(definition), copies, origin);
    }

    /// Writes the running guest's changes into the definition, for `--from-guest`.
    public VmProcedure adoptFromGuest() {
        // With a parameter such as `save_config_on_stop` the agent writes the definition file
        // itself, so it is enough to distribute that file.
        Guest guest = vms.getFirst().guest();
        if (VmResources.overwritingParameter(guest).isPresent()
                && guest.kind().has(GuestCapability.ADOPTED_DEVICES))
            return distribute(readCopies());
        ConfiguredVm vm = editable();
        DefinitionCopies copies = readCopies();
        DefinitionCopy before = current(vm, copies).copy();
        var edit = new DefinitionEdit(hosts, vm, Optional.of(before), isForced);
        DefinitionEdit.Change adopted = edit.toGuest();
        if (adopted.definition().text().equals(before.text())) return distribute(copies);
        return checked(edit, adopted, copies, "the running guest");
    }

    /// Checks an edit, and plans it.
    ///
    /// @param origin where the new text comes from, as the plan shows it
    private VmProcedure checked(
            DefinitionEdit edit,
            DefinitionEdit.Change wanted,
            DefinitionCopies copies,
            String origin) {
        edit.checkStateFormats(wanted.definition(), state.resets());
        var storage =
                new StorageLocator(
                        hosts, LibvirtTakeover.sources(wanted.definition(), state.directory()));
        var update = new DefinitionUpdate(hosts, copies, storage, state);
        return new VmProcedure(
                edit.request(wanted, storage, update, origin), () -> {}, update::carryOut);
    }
}
