package io.systole.control.request.lifecycle;

import io.systole.control.cluster.report.VmFinding;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DomainEditor;
import io.systole.control.guest.definition.DomainHosts.Call;
import io.systole.control.guest.definition.DomainHosts.Verb;
import io.systole.control.guest.definition.HostUse;
import io.systole.control.guest.definition.StateCopy;
import io.systole.control.guest.vm.StorageResources;
import io.systole.model.GuestCapability;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Takes domains over from libvirt, for `systole add` and `systole edit`. It copies their TPM state and UEFI variables to shared
/// storage ([StateCopy]). It also removes libvirt's own (persistent) definitions, so that `virsh edit` and `--persistent` fail
/// instead of having no effect.
///
/// [#prepare] and [#removeOwnDefinition] only plan. [#saveState] and [#finish] then change the hosts, before and after the
/// caller has distributed the definitions.
final class LibvirtTakeover {
    static final String OWN_DEFINITION_RISK =
            "Once the VM has moved, a backup tool on its former host takes it for shut off.";

    /// A domain to take over.
    ///
    /// @param vm the id of its resource
    /// @param home the host that runs the domain, or else the host to query about its files
    /// @param guest the XML of the running guest, if any
    record Domain(
            String vm,
            Definition definition,
            NodeName home,
            boolean isRunning,
            Optional<Definition> guest) {}

    /// The result of [#prepare].
    ///
    /// @param definition the definition to distribute, which names the state copy if there is one
    /// @param obstacle why the TPM state or UEFI variables can't be kept safe, as a sentence
    /// @param changesState whether the copies are written or given up
    record Prepared(Definition definition, Optional<String> obstacle, boolean changesState) {}

    private record Step(NodeName host, Call call) {}

    private final TargetHosts hosts;
    private final StorageLocator storage;
    private final StateOptions options;
    private final Optional<String> directory;
    private final StateTrials trials;
    // The planned calls: those that save or reset state, rewrite libvirt's own definitions, and
    // remove them.
    private final List<Step> saves = new ArrayList<>();
    private final List<Call> redefinitions = new ArrayList<>();
    private final List<Call> removals = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();
    private boolean needsHook;

    LibvirtTakeover(TargetHosts hosts, StorageLocator storage, StateOptions options) {
        this.hosts = hosts;
        this.storage = storage;
        this.options = options;
        this.directory = options.directory();
        this.trials = new StateTrials(hosts);
    }

    /// Returns the paths that the [StorageLocator] must look up for this definition.
    static Stream<String> sources(Definition definition, Optional<String> directory) {
        return Stream.of(
                        StorageLocator.sources(definition.uses()),
                        directory.stream(),
                        definition.stateCopy().map(StateCopy::directory).stream(),
                        Stream.of(StateCopy.HOOK))
                .flatMap(it -> it);
    }

    /// Plans the state copy of one domain. A domain whose state files are safe needs none, and an existing copy of the same
    /// files is kept. Otherwise a new copy is planned, unless there is an obstacle.
    ///
    /// @param former the state copy that the cluster's current definition names
    Prepared prepare(Domain domain, Optional<StateCopy> former) {
        Definition definition = domain.definition();
        List<HostUse> unsafe = unsafeFiles(domain);
        if (!options.resets().isEmpty()) requireResettable(domain, former);
        if (unsafe.isEmpty())
            return new Prepared(
                    definition, /* obstacle= */ Optional.empty(), /* changesState= */ false);
        Definition identified = withUuidAndFirmware(domain);
        boolean hasNvram = unsafe.stream().anyMatch(file -> file.role() == HostUse.Role.NVRAM);
        // The directory is that of --state-directory, else the one in use, else the default.
        Optional<StateCopy> copy =
                directory
                        .or(() -> former.or(definition::stateCopy).map(StateCopy::directory))
                        .or(() -> besideDisk(definition, storage.on(domain.home())))
                        .map(it -> new StateCopy(it, hasNvram, identified.uuid()));
        if (copy.isPresent() && former.filter(copy.get()::hasSameFiles).isPresent())
            // Unlike `copy`, a `former` from an earlier release lacks the UUID, which declares that
            // the saved files exist. Only for a running guest is it certain that they do.
            return keepExistingCopy(domain, identified, domain.isRunning() ? copy : former, unsafe);
        Optional<String> obstacle =
                obstacle(domain, copy, former).map(it -> unsafeMessage(domain, unsafe, it));
        // `kept` marks the TPM as persistent, and names the state copy. An obstacle rules out a new
        // copy, so only the former one can be named.
        Definition kept =
                obstacle.isPresent()
                        ? DomainEditor.keepingState(definition, former)
                        : DomainEditor.keepingState(identified, copy);
        // The resource agent removes libvirt's own definition before a start. That deletes the TPM
        // state, unless libvirt's definition marks the TPM as persistent, as `kept` does. So a
        // definition without that mark is replaced even if there is an obstacle.
        if (!definition.isTpmKept() || obstacle.isEmpty())
            redefinitions.add(new Call(Verb.REDEFINE, kept.name(), kept.text()));
        if (obstacle.isEmpty()) planSave(domain, kept, unsafe);
        boolean changesState = planResets(domain, kept) || obstacle.isEmpty();
        return new Prepared(kept, obstacle, changesState);
    }

    /// The copy is stored under the domain's UUID, and fits only its firmware, so the definition must name both.
    private Definition withUuidAndFirmware(Domain domain) {
        Definition definition = domain.definition();
        return DomainEditor.withUuid(
                domain.guest()
                        .map(it -> DomainEditor.withFirmwareOf(definition, it))
                        .orElse(definition),
                domain.guest()
                        .map(Definition::uuid)
                        .orElseGet(() -> options.uuids().get().toString()));
    }

    /// Returns the state files that a stop or a start on another host would lose: any TPM state, and UEFI variables on
    /// local storage.
    private List<HostUse> unsafeFiles(Domain domain) {
        Definition definition = domain.definition();
        if (!definition.guestKind().has(GuestCapability.KEPT_STATE)) return List.of();
        // libvirt may have chosen another path than the usual one.
        return Stream.concat(Stream.of(definition), domain.guest().stream())
                .flatMap(it -> it.stateFiles().stream())
                .filter(it -> !it.source().startsWith("/dev/"))
                .filter(it ->
                        it.role() == HostUse.Role.TPM_STATE
                                || storage.on(domain.home()).isLocal(it, definition))
                .toList();
    }

    private static String unsafeMessage(Domain domain, List<HostUse> files, String cause) {
        return "The %s of %s can't be kept safe: %s"
                .formatted(HostUse.describeState(files), domain.vm(), cause);
    }

    /// Prepares a VM that has its state copy already. If a host lacks libvirt's hook, the hook is tried again, so that the
    /// plan can say why it fails.
    private Prepared keepExistingCopy(
            Domain domain, Definition definition, Optional<StateCopy> copy, List<HostUse> files) {
        Definition kept = DomainEditor.keepingState(definition, copy);
        // On request, the state of a guest that was started without its saved state replaces the
        // copy.
        boolean takesGuest = options.takesGuest() && wasStartedWithoutState(domain);
        if (takesGuest) {
            saves.add(new Step(domain.home(), new Call(Verb.SAVE_STATE, domain.vm(), kept.text())));
            remarks.add(
                    "The copy of the %s of %s is replaced by what the running guest has. The former one stays beside it as *.kept."
                            .formatted(HostUse.describeState(files), domain.vm()));
        }
        boolean lacksHook =
                hosts.online().stream()
                        .anyMatch(it -> !storage.on(it).locate(StateCopy.HOOK).exists());
        Optional<String> obstacle = lacksHook ? trials.hookObstacle() : Optional.empty();
        return new Prepared(
                kept,
                obstacle.map(it -> unsafeMessage(domain, files, it)),
                planResets(domain, kept) || takesGuest);
    }

    private boolean wasStartedWithoutState(Domain domain) {
        return hosts.cluster.snapshot().reports().prechecks().findings().stream()
                .anyMatch(it ->
                        it.resource().equals(domain.vm())
                                && it.kind() == VmFinding.Kind.STATE_NOT_RESTORED);
    }

    private static void requireResettable(Domain domain, Optional<StateCopy> former) {
        if (former.isEmpty())
            throw VmFailure.refusal(
                    "Systole keeps no TPM state or UEFI variables of %s.".formatted(domain.vm()));
        if (domain.isRunning())
            throw VmFailure.refusal(
                    "The state of a running guest can't be reset. Stop it first: systole stop "
                            + domain.vm());
    }

    /// Plans the resets that the operator has asked for, and returns whether there are any.
    private boolean planResets(Domain domain, Definition kept) {
        for (HostUse.Role role : options.resets()) {
            String place = kept.stateCopy().orElseThrow().directory();
            String name = StateOptions.word(role);
            saves.add(
                    new Step(
                            hostsWithAccess(place, domain).getFirst(),
                            new Call(Verb.RESET_STATE, name, kept.text())));
            remarks.add(
                    "Warning: %s loses its %s, and gets new %s at its next start. The present copy stays as %s/%s/%s.before-reset."
                            .formatted(
                                    domain.vm(),
                                    role == HostUse.Role.NVRAM ? "UEFI variables" : "TPM state",
                                    role == HostUse.Role.NVRAM ? "ones" : "keys",
                                    place,
                                    kept.uuid(),
                                    name));
        }
        return !options.resets().isEmpty();
    }

    /// Returns the hosts that can use a state directory now, the VM's own first.
    private List<NodeName> hostsWithAccess(String place, Domain domain) {
        return storage.hostsWithAccess(StorageResources.directory(place), domain.home());
    }

    /// Returns the default state directory: `systole-state` beside the first disk image, preferably one on shared storage.
    private static Optional<String> besideDisk(
            Definition definition, StorageResources.OnHost places) {
        return definition.uses().stream()
                .filter(it ->
                        it.role() == HostUse.Role.DISK && it.source().matches("/(?!dev/).+/.+"))
                .min(Comparator.comparing(it -> !places.isShared(it.source())))
                .map(it -> StorageResources.directory(it.source()) + "/systole-state");
    }

    /// Returns why the planned `copy` can't be kept, as the end of a sentence.
    private Optional<String> obstacle(
            Domain domain, Optional<StateCopy> copy, Optional<StateCopy> former) {
        if (copy.isEmpty())
            return Optional.of(
                    "it has no disk in a directory. Name one on shared storage with --state-directory.");
        if (directory.isPresent() && !storage.on(domain.home()).isShared(directory.get()))
            return Optional.of("%s is not on shared storage.".formatted(directory.get()));
        if (!domain.isRunning()
                && former.filter(it -> !it.directory().equals(copy.get().directory())).isPresent())
            return Optional.of("the directory can be changed only while the VM runs.");
        String place = copy.get().directory();
        return trials.directoryObstacle(place, hostsWithAccess(place, domain))
                .or(trials::hookObstacle);
    }

    /// Plans the saving of the state. For a stopped guest, the host on which it ran last has the newest files.
    private void planSave(Domain domain, Definition kept, List<HostUse> files) {
        String place = kept.stateCopy().orElseThrow().directory();
        needsHook = true;
        for (NodeName host :
                domain.isRunning() ? List.of(domain.home()) : hostsWithAccess(place, domain))
            saves.add(new Step(host, new Call(Verb.SAVE_STATE, domain.vm(), kept.text())));
        remarks.add(
                "libvirt keeps the %s of %s local to one host. Systole keeps a copy in %s, and restores it before each start."
                        .formatted(HostUse.describeState(files), domain.vm(), place));
        if (files.stream()
                .anyMatch(it -> storage.on(domain.home()).locate(it.source()).isSharedFileSystem()))
            remarks.add(
                    "The TPM state of %s is on shared storage itself, so its copy is restored only if that file is missing."
                            .formatted(domain.vm()));
        if (!domain.isRunning() && !hosts.unreachable().isEmpty())
            remarks.add(
                    "Warning: if %s last ran on %s (no answer), its latest state is there, and is not used."
                            .formatted(domain.vm(), NameList.or(hosts.unreachable())));
    }

    /// Plans the removal of libvirt's own definition, unless libvirt would then delete the only TPM state at the next stop.
    void removeOwnDefinition(Definition definition) {
        boolean hasUnsavedTpm =
                definition.stateCopy().isEmpty()
                        && definition.stateFiles().stream()
                                .anyMatch(it -> it.role() == HostUse.Role.TPM_STATE);
        if (definition.kind().verbs().contains(Verb.UNDEFINE) && !hasUnsavedTpm)
            removals.add(new Call(Verb.UNDEFINE, definition.name()));
        if (hasUnsavedTpm)
            remarks.add(
                    "Warning: libvirt keeps its own definition of %s, because its TPM has no copy. %s"
                            .formatted(definition.name(), OWN_DEFINITION_RISK));
    }

    /// Returns whether a host on which the VM does not run has reported that libvirt has its own definition. If so, this
    /// also adds a remark about its removal to the plan.
    boolean isDefinedElsewhere(String vm) {
        List<NodeName> others =
                hosts.cluster.snapshot().reports().prechecks().findings().stream()
                        .filter(it -> it.kind() == VmFinding.Kind.OWN_DEFINITION)
                        .filter(it -> it.resource().equals(vm))
                        .flatMap(it -> it.host().stream())
                        .toList();
        if (!others.isEmpty())
            remarks.add(
                    "libvirt's own definition of %s is removed on %s, unless it has snapshots or a saved image there."
                            .formatted(vm, NameList.and(others)));
        return !others.isEmpty();
    }

    List<String> remarks() {
        return List.copyOf(remarks);
    }

    /// Saves the state. Call it before any host has the new definitions.
    ///
    /// @param remedy the advice that is printed after an error, as in [#finish]
    void saveState(String remedy) {
        if (needsHook)
            hosts.change(
                    sameCallsOn(hosts.online(), List.of(new Call(Verb.INSTALL_HOOK, ""))), remedy);
        for (Step it : saves) hosts.change(Map.of(it.host(), List.of(it.call())), remedy);
        hosts.change(sameCallsOn(hosts.answering(), redefinitions), remedy);
    }

    /// Removes libvirt's own definitions. Call it only when the cluster has the new definitions: until then, a repeated command
    /// must still find the domains in libvirt.
    void finish(String remedy) {
        hosts.change(sameCallsOn(hosts.answering(), removals), remedy);
    }

    private static Map<NodeName, List<Call>> sameCallsOn(List<NodeName> hosts, List<Call> calls) {
        var all = new LinkedHashMap<NodeName, List<Call>>();
        hosts.forEach(it -> all.put(it, calls));
        return all;
    }
}
