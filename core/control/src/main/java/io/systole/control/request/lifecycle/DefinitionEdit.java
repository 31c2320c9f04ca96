package io.systole.control.request.lifecycle;

import io.systole.cib.status.OutdatedDisk;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.DefinitionNotes.PendingEdit;
import io.systole.control.cluster.edit.FollowedDisks;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DefinitionCopy;
import io.systole.control.guest.definition.DeviceChange;
import io.systole.control.guest.definition.DomainComparison;
import io.systole.control.guest.definition.DomainEditor;
import io.systole.control.guest.definition.DomainHosts.Verb;
import io.systole.control.guest.definition.HostUse;
import io.systole.control.guest.definition.StateCopy;
import io.systole.control.guest.definition.StateFormat;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.vm.StorageResources;
import io.systole.control.request.change.EditVm;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Validates a new definition of one VM against the former one and the running guest, and builds the request for `systole edit`.
///
/// A running guest gets an edit only at its next start. Until then the CIB lists the edited devices as pending edits.
/// Otherwise `systoled` would take each difference for a change of the guest, and make the definition follow it.
final class DefinitionEdit {
    /// A new definition, and how the running guest may differ from it until the next start.
    ///
    /// @param waiting      the devices in which the running guest is meant to differ from the definition
    /// @param needsRestart whether the guest may also differ in other ways
    record Change(
            Definition definition,
            List<DeviceChange> waiting,
            boolean needsRestart,
            List<String> remarks) {}

    private final TargetHosts hosts;
    private final ConfiguredVm vm;

    /// The copy that the edit replaces; empty if no host has the file.
    private final Optional<DefinitionCopy> before;

    /// The parsed form of [#before]; also empty if that copy is invalid.
    private final Optional<Definition> former;

    private final boolean isForced;

    DefinitionEdit(
            TargetHosts hosts, ConfiguredVm vm, Optional<DefinitionCopy> before, boolean isForced) {
        this.hosts = hosts;
        this.vm = vm;
        this.before = before;
        this.former =
                before.map(it -> Definition.parse(vm.kind(), it.text()))
                        .filter(Definition.class::isInstance)
                        .map(Definition.class::cast);
        this.isForced = isForced;
    }

    /// Returns the change to a definition that a person has written.
    Change to(Definition written) {
        // A state copy is stored under the domain's UUID, so keep the UUID if the new text has
        // none.
        Definition definition =
                former.flatMap(Definition::stateCopy).isPresent()
                        ? DomainEditor.withUuid(written, former.orElseThrow().uuid())
                        : written;
        checkIdentity(definition);
        if (!isForced)
            new IdentityCheck(hosts, List.of(vm.id())).claim(vm.id(), definition, former);
        Optional<Definition> guest = vm.dump(hosts, Verb.DUMP_LIVE, definition.name());
        List<DeviceChange> changes =
                former.or(() -> guest)
                        .map(it -> DomainComparison.between(it, definition))
                        .orElse(List.of());
        if (!isForced) refuseOutdatedImages(definition, guest, changes);
        var remarks =
                changes.stream()
                        .filter(DeviceChange::isOfImage)
                        .map(it ->
                                "From its next start on, %s uses %s."
                                        .formatted(vm.id(), it.describe()))
                        .toList();
        var waiting = changes.stream().filter(it -> !isInEffect(it, definition, guest)).toList();
        return new Change(definition, waiting, /* needsRestart= */ true, remarks);
    }

    /// Whether the edit only names the image that the guest uses. As a pending edit it would hide the guest's next snapshot.
    private static boolean isInEffect(
            DeviceChange edit, Definition definition, Optional<Definition> guest) {
        return edit.isOfImage()
                && guest.isPresent()
                && DomainComparison.between(definition, guest.get()).stream()
                        .noneMatch(it -> it.key().equals(edit.key()));
    }

    /// Refuses a definition that names an outdated disk image. The file may date from before a disk snapshot or a pivot
    /// (the end of a block copy or commit), which switch the guest to another image.
    ///
    /// @param edits the devices that the new definition changes
    private void refuseOutdatedImages(
            Definition definition, Optional<Definition> guest, List<DeviceChange> edits) {
        // The edit switches a disk to a backing file of the image that the running guest writes to.
        // In a comparison, the first argument is the "defined" side and the second the "used" one.
        Stream<DeviceChange> backingFiles =
                guest.stream()
                        .flatMap(it -> DomainComparison.between(definition, it).stream())
                        .filter(it ->
                                it.kind() == DeviceChange.Kind.OVERLAY
                                        && edits.stream()
                                                .anyMatch(edit -> edit.key().equals(it.key())));
        // The edit undoes the latest change of image that Systole has taken over from the guest.
        Stream<DeviceChange> formerImages =
                former.stream()
                        .flatMap(it -> DomainComparison.between(definition, it).stream())
                        .filter(it ->
                                it.isOfImage()
                                        && !isNotedAsUsed(it.asOutdatedDisk())
                                        && FollowedDisks.isLatest(
                                                hosts.cluster.document(),
                                                vm.id(),
                                                it.asOutdatedDisk()))
                        .filter(it -> guest.isPresent() || !isUsedImageDeleted(it));
        Stream.concat(backingFiles, formerImages)
                .findFirst()
                .ifPresent(it -> {
                    throw VmFailure.refusal(
                            "The new definition names %s, but since a snapshot or a pivot %s writes to %s, and its next start would lose that data. Begin with the current definition (systole edit %2$s), or add --force."
                                    .formatted(it.defined(), vm.id(), it.used()));
                });
    }

    /// Whether the newer image is gone, as after a block commit that was lost with its host. The older image must be there, and in the
    /// same directory: a file on storage that is not mounted, or an inactive volume, only seems to be gone.
    private boolean isUsedImageDeleted(DeviceChange change) {
        String directory = StorageResources.directory(change.used());
        if (!directory.startsWith("/")
                || change.used().startsWith("/dev/")
                || !directory.equals(StorageResources.directory(change.defined()))) return false;
        var storage = new StorageLocator(hosts, Stream.of(change.defined(), change.used()));
        var views = hosts.online().stream().map(storage::on).toList();
        return views.stream().anyMatch(it -> it.locate(change.defined()).exists())
                && views.stream().noneMatch(it -> it.locate(change.used()).exists());
    }

    /// Whether the CIB notes that the guest has returned to the image which the new definition names, as after a block commit.
    private boolean isNotedAsUsed(OutdatedDisk edited) {
        return vm.notes().outdatedDisks().stream()
                .anyMatch(it ->
                        it.target().equals(edited.target()) && it.used().equals(edited.defined()));
    }

    /// Returns the change for `--from-guest`. The definition adopts the devices of the running guest, and any changes made to
    /// libvirt's own (persistent) definition. An earlier edit that takes effect at the next start is kept.
    Change toGuest() {
        String digest = before.orElseThrow().digest();
        Definition definition = DefinitionLoader.parse(vm.kind(), before.get().text(), vm.file());
        Definition guest =
                vm.dump(hosts, Verb.DUMP_LIVE, definition.name())
                        .orElseThrow(() ->
                                VmFailure.refusal(
                                        "--from-guest needs a guest that runs under libvirt. To change the definition yourself: systole edit "
                                                + vm.id()));
        // A precheck reports it if libvirt's persistent definition has changes of its own.
        boolean isPersistentChanged =
                hosts.cluster.snapshot().reports().prechecks().findings().stream()
                        .anyMatch(it ->
                                it.resource().equals(vm.id())
                                        && it.kind() == VmFinding.Kind.LIBVIRT_CHANGED);
        Definition persistent =
                isPersistentChanged
                        ? vm.dump(hosts, Verb.DUMP, definition.name()).orElse(guest)
                        : guest;
        // Adopting the guest's device would undo an earlier edit of it. That edit counts only if it
        // has reached the file, whose digest then differs from the one noted before the edit.
        Predicate<DeviceChange> isNotPendingEdit =
                change ->
                        vm.notes().pendingEdits().stream()
                                .noneMatch(it ->
                                        it.device().equals(change.key()) && it.isWritten(digest));
        List<DeviceChange> live = DomainComparison.between(definition, guest);
        // These changes were made only to the persistent definition, so they need a restart.
        List<DeviceChange> waiting =
                DomainComparison.between(definition, persistent).stream()
                        .filter(it ->
                                live.stream().noneMatch(other -> other.key().equals(it.key())))
                        .toList();
        // First adopt the changes of the persistent definition, then those of the running guest.
        Definition adopted =
                DomainEditor.adopting(
                        DomainEditor.adopting(definition, persistent, waiting::contains),
                        guest,
                        isNotPendingEdit.and(live::contains));
        var remarks =
                Stream.concat(live.stream().filter(isNotPendingEdit), waiting.stream())
                        .map(it ->
                                "The definition of %s now has %s."
                                        .formatted(vm.id(), it.describe()))
                        .toList();
        return new Change(adopted, waiting, /* needsRestart= */ !waiting.isEmpty(), remarks);
    }

    /// Refuses another firmware or TPM version, with which the guest would not boot from its saved state.
    ///
    /// @param resets the saved files that the operator gives up
    void checkStateFormats(Definition definition, List<HostUse.Role> resets) {
        Optional<StateCopy> copy = former.flatMap(Definition::stateCopy);
        if (copy.isEmpty()) return;
        for (HostUse file : former.orElseThrow().stateFiles()) {
            if (!copy.get().includes(file)
                    || resets.contains(file.role())
                    || definition.stateFiles().stream().noneMatch(it -> it.role() == file.role()))
                continue;
            var saved = StateFormat.of(former.get(), file.role());
            var wanted = StateFormat.of(definition, file.role());
            // A certain conflict is always refused. --force accepts only a firmware that may or may
            // not read the saved variables.
            boolean mayFit = !saved.conflictsWith(wanted);
            if (mayFit && (isForced || !saved.mayNotFit(wanted))) continue;
            throw VmFailure.refusal(
                    "%s has %s, but the new definition needs %s, and libvirt converts nothing. To give the saved state up, stop the VM and add --reset-%s.%s"
                            .formatted(
                                    vm.id(),
                                    saved.describe(),
                                    wanted.describe(),
                                    StateOptions.word(file.role()),
                                    mayFit ? " If the new firmware accepts it, add --force." : ""));
        }
    }

    /// Plans the update of the hosts' copies, and returns the request that records the edit in the CIB. Only the storage
    /// and the warnings that the edit adds are checked and shown.
    ///
    /// @param origin where the text comes from, as the plan shows it
    EditVm request(Change change, StorageLocator storage, DefinitionUpdate update, String origin) {
        var uses = new ArrayList<>(change.definition().uses());
        former.ifPresent(it -> uses.removeAll(it.uses()));
        var needs = new LinkedHashSet<>(storage.resources(vm.id(), uses, vm.home(), isForced));
        var result = update.plan(vm, change.definition(), former, origin, isForced);
        needs.addAll(result.storage());
        var remarks = new ArrayList<>(update.remarks());
        remarks.addAll(change.remarks());
        List<String> known =
                former.map(it -> DefinitionLoader.warnings(vm.id(), it)).orElse(List.of());
        DefinitionLoader.warnings(vm.id(), result.definition()).stream()
                .filter(it -> !known.contains(it))
                .forEach(remarks::add);
        // A missing file has no digest. With this placeholder, any file counts as the edited one.
        String digest = before.map(DefinitionCopy::digest).orElse("-".repeat(8));
        // Edits wait for a restart only if the VM runs, that is, has a host.
        List<PendingEdit> pending =
                Stream.concat(
                                vm.notes().pendingEdits().stream(),
                                change.waiting().stream()
                                        .filter(_ -> vm.host().isPresent())
                                        .map(it -> PendingEdit.of(it.key(), digest)))
                        .toList();
        return new EditVm(
                vm.id(),
                result.definition(),
                List.copyOf(needs),
                Stream.concat(
                                storage
                                        .resources(
                                                vm.id(),
                                                change.definition().uses(),
                                                vm.home(),
                                                /* isForced= */ true)
                                        .stream(),
                                result.storage().stream())
                        .toList(),
                pending,
                change.needsRestart(),
                remarks);
    }

    /// Returns the name under which the VM's resource agent would look for the domain, given this definition.
    private String agentsDomain(Definition definition) {
        Guest guest = vm.guest();
        return guest.kind()
                .domain(vm.id(), guest.parameters(), Definition.domainName(definition.text()))
                .orElse("");
    }

    /// Refuses a change of the domain's name or UUID. The resource agents find a guest by the name in the file. After a renaming
    /// they would start a second guest on the same disks.
    private void checkIdentity(Definition definition) {
        if (former.isPresent() && former.get().name().equals(definition.name())) {
            if (!agentsDomain(former.get()).equals(agentsDomain(definition)))
                throw VmFailure.invalid(
                        "The agent would look for the domain '%s' instead of '%s', because it reads the whole line with the name. Leave that line as it was."
                                .formatted(agentsDomain(definition), agentsDomain(former.get())));
            if (former.get().uuid().isEmpty()
                    || former.get().uuid().equalsIgnoreCase(definition.uuid())) return;
            throw VmFailure.invalid(
                    "The UUID of %s must stay %s.".formatted(vm.id(), former.get().uuid()));
        }
        if (former.isPresent())
            throw VmFailure.invalid(
                    "The domain must keep its name, '%s'. To rename it: systole remove %s --stop, then systole add --file FILE"
                            .formatted(former.get().name(), vm.id()));
        checkNameOnHosts(definition);
    }

    /// Checks the name against the domains on the hosts, for a VM without a readable former definition.
    private void checkNameOnHosts(Definition definition) {
        var domains = new DomainInventory(hosts, /* wanted= */ List.of());
        Optional<String> other = domains.owner(definition.name()).filter(it -> !it.equals(vm.id()));
        if (other.isPresent())
            throw VmFailure.invalid(
                    "The domain '%s' belongs to %s.".formatted(definition.name(), other.get()));
        if (!ActiveOnHost.hosts(hosts.cluster.document(), vm.id()).isEmpty()
                && domains.host(definition.name()).isEmpty())
            throw VmFailure.invalid(
                    "%s runs, but no running domain is named '%s'."
                            .formatted(vm.id(), definition.name()));
    }
}
