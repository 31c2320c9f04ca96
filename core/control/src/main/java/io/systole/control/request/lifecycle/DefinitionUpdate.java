package io.systole.control.request.lifecycle;

import io.systole.cib.document.Element;
import io.systole.cib.status.OutdatedDisk;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DomainComparison;
import io.systole.control.guest.definition.DomainHosts.Verb;
import io.systole.control.guest.definition.StateCopy;
import io.systole.control.guest.vm.VmResources;
import io.systole.model.NameList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Distributes a version of VM definitions to all hosts and records it in the CIB, for `systole edit`. From then on Systole
/// manages these definitions.
///
/// The order of the steps makes it safe to stop at any point. First the caller puts the edit request in the CIB, which marks the
/// differences between guest and definition as intended. Then TPM state and UEFI variables are saved to their [StateCopy]. Then
/// the hosts get the definition, which names that copy. Only then is the new version recorded in the CIB. A running VM's host saves
/// to the new copy as soon as it has the definition, so its `GuestFollower` records the version, too.
final class DefinitionUpdate {
    private static final String REPEAT =
            "The copies may differ now. Repeat the command to continue.";

    /// The planned update of one VM.
    ///
    /// @param definition the definition as the hosts get it
    /// @param storage the resources that provide the storage for the VM's [StateCopy]
    /// @param isChanged whether there is anything to do for the VM
    record Result(Definition definition, List<String> storage, boolean isChanged) {}

    private final TargetHosts hosts;
    private final DefinitionCopies copies;
    private final StorageLocator storage;

    /// Takes a domain over from libvirt: saves its state files, and removes libvirt's own definition.
    private final LibvirtTakeover takeover;

    /// The changes that [#recordInCib] makes, by VM.
    private final Map<String, UnaryOperator<DefinitionNotes>> noteChanges = new LinkedHashMap<>();

    private final List<String> remarks = new ArrayList<>();
    private final List<String> newlyManaged = new ArrayList<>();

    DefinitionUpdate(
            TargetHosts hosts,
            DefinitionCopies copies,
            StorageLocator storage,
            StateOptions state) {
        this.hosts = hosts;
        this.copies = copies;
        this.storage = storage;
        this.takeover = new LibvirtTakeover(hosts, storage, state);
    }

    /// Plans the update of one VM; [#carryOut] performs it.
    ///
    /// @param origin          where the text comes from, as the plan shows it
    /// @param acceptsOutdated whether the operator lets the VM start on an outdated disk
    Result plan(
            ConfiguredVm vm,
            Definition wanted,
            Optional<Definition> former,
            String origin,
            boolean acceptsOutdated) {
        Optional<String> unmanageable = VmResources.whyNotManageable(vm.guest());
        if (unmanageable.isPresent())
            return planPlainCopy(vm, wanted, origin, acceptsOutdated, unmanageable.get());
        Optional<StateCopy> formerCopy = former.flatMap(Definition::stateCopy);
        // The running guest supplies the UUID and firmware for a new state copy. It is not needed
        // if the VM has no state files, or a copy that is already tied to its UUID.
        Optional<Definition> guest =
                wanted.stateFiles().isEmpty()
                                || formerCopy.filter(it -> !it.uuid().isEmpty()).isPresent()
                        ? Optional.empty()
                        : vm.dump(hosts, Verb.DUMP_LIVE, wanted.name());
        var prepared =
                takeover.prepare(
                        new LibvirtTakeover.Domain(
                                vm.id(), wanted, vm.home(), vm.host().isPresent(), guest),
                        formerCopy);
        prepared.obstacle().ifPresent(it -> remarks.add("Warning: " + it));
        Definition definition = prepared.definition();
        var planned = copies.plan(vm.file(), definition.text(), vm.notes().version(), origin);
        if (vm.notes().version().isEmpty()) newlyManaged.add(vm.id());
        // A stopped VM is not started from an outdated disk, unless the operator accepts that.
        for (OutdatedDisk disk : vm.notes().outdatedDisks())
            if (DomainComparison.isOutdated(definition, disk) && vm.host().isEmpty())
                remarks.add(
                        "Warning: %s %s: %s."
                                .formatted(
                                        vm.id(),
                                        acceptsOutdated
                                                ? "starts without its latest data"
                                                : "is still not started",
                                        disk.describe()));
        var settle = settlingDisks(vm, definition, acceptsOutdated);
        UnaryOperator<DefinitionNotes> change = it -> planned.recordedIn(settle.apply(it));
        noteChanges.put(vm.id(), change);
        boolean isDefinedInLibvirt = takeover.isDefinedElsewhere(vm.id());
        boolean isChanged =
                isDefinedInLibvirt
                        || planned.isWritten()
                        || !change.apply(vm.notes()).equals(vm.notes())
                        || !definition.stateCopy().equals(formerCopy)
                        || prepared.changesState();
        if (isChanged) takeover.removeOwnDefinition(definition);
        List<String> stateStorage =
                definition
                        .stateCopy()
                        .flatMap(it -> storage.on(vm.home()).resource(it.directory()))
                        .stream()
                        .toList();
        return new Result(definition, stateStorage, isChanged);
    }

    /// Plans the update of a definition of which Systole can't be the only writer, for example because the resource agent
    /// overwrites it. The text is only copied, and the CIB gets no version.
    private Result planPlainCopy(
            ConfiguredVm vm,
            Definition wanted,
            String origin,
            boolean acceptsOutdated,
            String whyUnmanageable) {
        remarks.add(
                "Warning: the definition of %s does not follow its disks, because %s."
                        .formatted(vm.id(), whyUnmanageable));
        noteChanges.put(vm.id(), settlingDisks(vm, wanted, acceptsOutdated));
        return new Result(
                wanted,
                /* storage= */ List.of(),
                /* isChanged= */ copies.plan(
                                        vm.file(),
                                        wanted.text(),
                                        /* inCib= */ Optional.empty(),
                                        origin)
                                .isWritten()
                        || !vm.notes().outdatedDisks().isEmpty());
    }

    /// Returns the change that drops the outdated disks which the definition corrects, or the operator accepts. A disk that is noted
    /// after the plan stays: the operator has not seen it, and it may be about a later version.
    private static UnaryOperator<DefinitionNotes> settlingDisks(
            ConfiguredVm vm, Definition definition, boolean acceptsOutdated) {
        var settled = new ArrayList<>(vm.notes().outdatedDisks());
        if (!acceptsOutdated) settled.removeIf(it -> DomainComparison.isOutdated(definition, it));
        return notes ->
                notes.withOutdatedDisks(
                        notes.outdatedDisks().stream()
                                .filter(it -> !settled.contains(it))
                                .toList());
    }

    List<String> remarks() {
        List<String> managed =
                newlyManaged.isEmpty()
                        ? List.of()
                        : List.of(
                                "From now on Systole keeps the definition of %s current on all hosts."
                                        .formatted(NameList.and(newlyManaged)));
        return Stream.of(managed, copies.remarks(), takeover.remarks(), remarks)
                .flatMap(List::stream)
                .toList();
    }

    /// Performs the planned steps. Call it once the request is in the CIB.
    void carryOut() {
        takeover.saveState(REPEAT);
        copies.write(REPEAT);
        Optional<String> refusal = hosts.cluster.cluster().update(this::recordInCib).refusal();
        if (refusal.isPresent())
            throw new VmFailure(
                    VmFailure.Kind.FAILED,
                    "The cluster refused the new version: %s\n%s".formatted(refusal.get(), REPEAT));
        takeover.finish(REPEAT);
    }

    /// Records the new versions and outdated disks in the CIB. The files are written already, so this does not wait for
    /// migrations.
    private ClusterReply recordInCib(Element basis) {
        Element changed = basis;
        var all = DefinitionNotes.all(basis);
        for (var it : noteChanges.entrySet()) {
            DefinitionNotes present = all.getOrDefault(it.getKey(), DefinitionNotes.NONE);
            DefinitionNotes wanted = it.getValue().apply(present);
            if (!wanted.equals(present)) changed = wanted.in(changed, it.getKey());
        }
        return changed == basis
                ? ClusterReply.accepted()
                : hosts.cluster.changeAtOnce(basis, changed);
    }
}
