package io.systole.cli.vm;

import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Value;
import io.systole.control.definition.Definition;
import io.systole.control.definition.DomainEditor;
import io.systole.control.definition.DomainHosts.Call;
import io.systole.control.definition.DomainHosts.Verb;
import io.systole.control.definition.HostUse;
import io.systole.control.definition.StateCopy;
import io.systole.control.report.VmFinding;
import io.systole.control.vm.StorageResources;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// Takes domains over from libvirt, for `systole add` and `systole edit`. It copies their TPM state and UEFI variables to shared
/// storage ([StateCopy]). It also removes libvirt's own (persistent) definitions, so that `virsh edit` and `--persistent` fail
/// instead of having no effect.
final class LibvirtTakeover {
    static final String OWN_DEFINITION_RISK =
            "Once the VM has moved, a backup tool on its former host takes it for shut off.";

    /// @param home  the host that runs the domain, or else the host to query about its files
    /// @param guest the XML of the running guest, if any
    record Domain(
            String vm,
            Definition definition,
            NodeName home,
            boolean isRunning,
            Optional<Definition> guest) {}

    /// @param obstacle why the TPM state or UEFI variables can't be kept safe, as a sentence
    record Prepared(Definition definition, Optional<String> obstacle) {}

    private record Step(NodeName host, Call call) {}

    private final TargetHosts hosts;
    private final StorageLocator storage;
    private final Optional<String> directory;
    private final List<Step> saves = new ArrayList<>();
    private final List<Call> redefinitions = new ArrayList<>();
    private final List<Call> removals = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();

    /// @param directory the directory for the state copies, if the operator has chosen one
    LibvirtTakeover(TargetHosts hosts, StorageLocator storage, Optional<String> directory) {
        this.hosts = hosts;
        this.storage = storage;
        this.directory = directory;
    }

    static Value<Path> option(Options options) {
        return options.named("--state-directory")
                .value(
                        Path.class,
                        "DIR",
                        "Where TPM state and UEFI variables are kept, on shared storage (default: beside the first disk).");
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

    /// @param former the state copy that the cluster's current definition names
    Prepared prepare(Domain domain, Optional<StateCopy> former) {
        Definition definition = domain.definition();
        StorageResources.OnHost places = storage.on(domain.home());
        // libvirt may have chosen another path than the usual one.
        List<HostUse> files =
                Stream.concat(
                                definition.stateFiles().stream(),
                                domain.guest().stream().flatMap(it -> it.stateFiles().stream()))
                        .toList();
        List<HostUse> unsafe =
                files.stream()
                        .filter(it ->
                                it.role() == HostUse.Role.TPM_STATE
                                        || places.isLocal(it, definition))
                        .toList();
        if (unsafe.isEmpty()) return new Prepared(definition, Optional.empty());
        Optional<StateCopy> copy =
                directory
                        .or(() -> former.or(definition::stateCopy).map(StateCopy::directory))
                        .or(() -> besideDisk(definition, places))
                        .map(it ->
                                new StateCopy(
                                        it,
                                        unsafe.stream()
                                                .anyMatch(file ->
                                                        file.role() == HostUse.Role.NVRAM)));
        if (copy.isPresent() && copy.equals(former))
            return new Prepared(DomainEditor.keepingState(definition, copy), Optional.empty());
        Optional<String> obstacle =
                obstacle(domain, copy, former)
                        .map(it ->
                                "The %s of %s can't be kept safe: %s"
                                        .formatted(HostUse.describeState(unsafe), domain.vm(), it));
        Definition kept =
                DomainEditor.keepingState(
                        obstacle.isPresent()
                                ? definition
                                : DomainEditor.withUuid(
                                        definition,
                                        domain.guest()
                                                .map(Definition::uuid)
                                                .orElseGet(() -> UUID.randomUUID().toString())),
                        obstacle.isPresent() ? former : copy);
        // The resource agent removes libvirt's own definition before a start. That deletes the TPM
        // state, unless libvirt's definition marks the TPM as persistent.
        if (!definition.isTpmKept() || obstacle.isEmpty())
            redefinitions.add(new Call(Verb.REDEFINE, kept.name(), kept.text()));
        if (obstacle.isEmpty()) save(domain, kept, unsafe);
        return new Prepared(kept, obstacle);
    }

    private static Optional<String> besideDisk(
            Definition definition, StorageResources.OnHost places) {
        return definition.uses().stream()
                .filter(it ->
                        it.role() == HostUse.Role.DISK && it.source().matches("/(?!dev/).+/.+"))
                .min(Comparator.comparing(it -> !places.isShared(it.source())))
                .map(it -> StorageResources.directory(it.source()) + "/systole-state");
    }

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
        List<NodeName> lacking =
                hosts.online().stream()
                        .filter(it -> !storage.on(it).locate(StateCopy.HOOK).exists())
                        .toList();
        return lacking.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "%s is missing on %s. Install this version of Systole's package there."
                                .formatted(StateCopy.HOOK, NameList.and(lacking)));
    }

    /// Plans the saving of the state. For a stopped guest, the host on which it ran last has the newest files.
    private void save(Domain domain, Definition kept, List<HostUse> files) {
        String place = kept.stateCopy().orElseThrow().directory();
        for (NodeName host :
                domain.isRunning()
                        ? List.of(domain.home())
                        : storage.hostsWithAccess(StorageResources.directory(place), domain.home()))
            saves.add(new Step(host, new Call(Verb.SAVE_STATE, domain.vm(), kept.text())));
        remarks.add(
                "libvirt keeps the %s of %s local to one host. Systole keeps a copy in %s, and restores it before each start."
                        .formatted(HostUse.describeState(files), domain.vm(), place));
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
        if (definition.kind() == Definition.Kind.LIBVIRT && !hasUnsavedTpm)
            removals.add(new Call(Verb.UNDEFINE, definition.name()));
        if (hasUnsavedTpm)
            remarks.add(
                    "Warning: libvirt keeps its own definition of %s, because its TPM has no copy. %s"
                            .formatted(definition.name(), OWN_DEFINITION_RISK));
    }

    /// Returns whether a host on which the VM does not run has reported a definition in libvirt, and notes its removal.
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
    void saveState(String remedy) {
        if (!saves.isEmpty())
            hosts.change(everywhere(List.of(new Call(Verb.ACTIVATE_HOOK, ""))), remedy);
        for (Step it : saves) hosts.change(Map.of(it.host(), List.of(it.call())), remedy);
        hosts.change(everywhere(redefinitions), remedy);
    }

    /// Removes libvirt's own definitions. Call it only when the cluster has the new definitions: until then, a repeated command
    /// must still find the domains in libvirt.
    void finish(String remedy) {
        hosts.change(everywhere(removals), remedy);
    }

    private Map<NodeName, List<Call>> everywhere(List<Call> calls) {
        var all = new LinkedHashMap<NodeName, List<Call>>();
        hosts.answering().forEach(it -> all.put(it, calls));
        return all;
    }
}
