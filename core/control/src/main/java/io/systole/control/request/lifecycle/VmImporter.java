package io.systole.control.request.lifecycle;

import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DomainFact.Fact;
import io.systole.control.guest.definition.DomainHosts.Call;
import io.systole.control.guest.definition.DomainHosts.Verb;
import io.systole.control.guest.definition.HostUse;
import io.systole.control.guest.definition.StateCopy;
import io.systole.control.guest.vm.NewVm;
import io.systole.control.guest.vm.VmResources;
import io.systole.control.request.change.AddVms;
import io.systole.control.request.lifecycle.DomainInventory.Found;
import io.systole.model.GuestKind;
import io.systole.model.GuestLimits;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Adds domains to the cluster as resources, for `systole add`. It first saves their TPM state and UEFI variables, copies the
/// definitions to the hosts and disables autostart. Only then does it create the resources, because a resource agent can't see a
/// guest without its definition.
public final class VmImporter {
    /// The end of the message if a step fails before the CIB is changed.
    private static final String REPEAT =
            "The cluster is unchanged. Repeat the command to continue.";

    /// The options of the command.
    ///
    /// @param id the name of the resource, from `--name`
    /// @param directory where the hosts keep the definition
    /// @param isStopped whether a guest that is shut off stays off
    public record Choices(
            Optional<String> id,
            Optional<String> directory,
            StateOptions state,
            Map<String, String> parameters,
            boolean isStopped,
            boolean isForced) {}

    /// A domain that is not in the cluster yet.
    ///
    /// @param host the host on which it runs, if any
    /// @param guest the XML of the running guest, if it runs under libvirt
    private record Candidate(
            String id, Found found, Optional<NodeName> host, Optional<Definition> guest) {
        /// Returns the host's files and devices that the VM uses, including those attached only to the running guest.
        List<HostUse> uses() {
            return Stream.concat(Stream.of(found.definition()), guest.stream())
                    .flatMap(it -> it.uses().stream())
                    .distinct()
                    .toList();
        }

        NodeName home() {
            return host.orElse(found.home());
        }
    }

    private final TargetHosts hosts;
    private final DomainInventory domains;
    private final Choices choices;
    private final VmResources resources;

    /// The resource ids of all requested domains. Unlike [#candidates], this includes those that the cluster has already.
    private final List<String> ids = new ArrayList<>();

    private final List<Candidate> candidates = new ArrayList<>();

    /// The warnings and explanations that the plan shows.
    private final List<String> remarks = new ArrayList<>();

    private final Map<NodeName, List<Call>> autostarts = new LinkedHashMap<>();

    private boolean isPrepared;

    private VmImporter(
            TargetHosts hosts, Choices choices, List<String> wanted, Optional<Found> fromFile) {
        this.choices = choices;
        this.hosts = hosts;
        this.domains = new DomainInventory(hosts, wanted);
        this.resources = new VmResources(hosts.cluster.snapshot());
        for (String domain : wanted) add(domain, fromFile);
    }

    /// Plans the addition of domains that the hosts know.
    public static VmProcedure ofDomains(TargetHosts hosts, Choices choices, List<String> domains) {
        return new VmImporter(hosts, choices, domains, Optional.empty()).procedure();
    }

    /// Plans the addition of the domain that a file on this host defines.
    ///
    /// @param origin the file's absolute `path` as the operator has written it
    public static VmProcedure ofFile(
            TargetHosts hosts, Choices choices, String text, String path, String origin) {
        var definition = DefinitionLoader.validate(hosts, Definition.Kind.of(text), text, origin);
        if (definition.name().isEmpty())
            throw VmFailure.invalid(origin + ": the setting name is missing.");
        var found = Optional.of(new Found(definition, hosts.here, path, origin));
        return new VmImporter(hosts, choices, List.of(definition.name()), found).procedure();
    }

    /// Validates a domain, and notes it for [#procedure]. A domain that the cluster has already is no error, so that an
    /// interrupted command can be repeated.
    ///
    /// @param fromFile the definition that `--file` gives
    private void add(String domain, Optional<Found> fromFile) {
        String name = choices.id().orElse(domain);
        Optional<String> owner = domains.owner(domain);
        if (owner.isPresent() && choices.id().isPresent() && !owner.get().equals(name))
            throw VmFailure.usage(
                    "The cluster has the domain %s already, as the resource %s."
                            .formatted(domain, owner.get()));
        ids.add(owner.orElse(name));
        if (owner.isPresent()) return;
        Found found = fromFile.orElseGet(() -> domains.find(domain));
        if (!Definition.isUsableName(domain))
            throw VmFailure.usage(
                    "The resource agents can't handle the domain name '%s'. Rename the domain: use letters, digits and _.+@:- but not digits alone."
                            .formatted(domain));
        if (!name.matches("[A-Za-z_][\\w.-]*"))
            throw VmFailure.usage(
                    "'%s' is not a valid name for a resource: it begins with a letter, and has only letters, digits and _.- in it. Choose one with --name."
                            .formatted(name));
        if (resources.isTaken(name))
            throw VmFailure.usage(
                    "The name '%s' is taken in the cluster's configuration. Choose another with --name."
                            .formatted(name));
        if (!choices.isStopped()) domains.requireKnownState(domain);
        candidates.add(new Candidate(name, found, domains.host(domain), domains.guest(domain)));
        addRemarks(name, domain, found);
        planDisablingOfAutostarts(domain);
    }

    private void addRemarks(String name, String domain, Found found) {
        remarks.addAll(DefinitionLoader.warnings(name, found.definition()));
        if (!found.definition().canMigrate())
            remarks.add(
                    "%1$s gets allow-migrate=false, so a drain stops it and starts it on another host. To keep it where it is instead, set its meta-attribute on-drain=stay."
                            .formatted(name));
        domains.about(domain, Fact.SNAPSHOTS)
                .forEach(it ->
                        remarks.add(
                                "Warning: libvirt refuses to migrate %1$s while it has snapshots. On %2$s, see: virsh snapshot-list %1$s"
                                        .formatted(domain, it.host())));
        domains.about(domain, Fact.SNAPSHOTS)
                .forEach(it ->
                        remarks.add(
                                "Warning: libvirt on %s keeps its own definition of %s, for its snapshots. %s"
                                        .formatted(
                                                it.host(),
                                                domain,
                                                LibvirtTakeover.OWN_DEFINITION_RISK)));
    }

    /// An autostart must be disabled, because it would start the guest outside the control of the cluster.
    private void planDisablingOfAutostarts(String domain) {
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

    /// Returns the path for the definition. A file stays in place if it is on shared storage, or in Xen's own directory.
    private String path(Candidate vm, StorageLocator storage) {
        String own = vm.found().file();
        boolean stays =
                choices.directory().isEmpty()
                        && !own.isEmpty()
                        && (own.matches("/etc/xen/(vm/)?[^/]+")
                                || storage.on(vm.found().home()).isShared(own));
        String path = stays ? own : usualPath(vm);
        if (!path.matches("/[\\p{L}\\w./+@:-]+"))
            throw VmFailure.usage(
                    "The resource agents can't handle the path '%s'. Choose another with --directory."
                            .formatted(path));
        if (path.matches(Definition.HYPERVISOR_FILES))
            throw VmFailure.usage(
                    "%s belongs to the hypervisor. Choose another place with --directory."
                            .formatted(path));
        domains.resourceUsing(path)
                .ifPresent(it -> {
                    throw VmFailure.usage(
                            "%s is the definition of %s. Choose another place with --directory."
                                    .formatted(path, it));
                });
        return path;
    }

    private String usualPath(Candidate vm) {
        Definition definition = vm.found().definition();
        String place = choices.directory().orElseGet(() -> resources.directory(definition.kind()));
        return place + "/" + definition.name() + definition.kind().extension;
    }

    /// Returns all paths whose storage must be looked up for the VM: its disks, its state files, and the places of its
    /// definition.
    private Stream<String> sources(Candidate vm) {
        return Stream.of(
                        StorageLocator.sources(vm.uses()),
                        LibvirtTakeover.sources(
                                vm.found().definition(), choices.state().directory()),
                        Stream.of(usualPath(vm), vm.found().file()))
                .flatMap(it -> it)
                .filter(it -> !it.isEmpty());
    }

    /// Plans the addition of one VM, and changes nothing yet. It finds the resources that provide the VM's storage, and
    /// records in `takeover` and `copies` what they will have to do.
    ///
    /// @param takeover saves the TPM state and UEFI variables, and removes libvirt's own definition
    /// @param copies writes the definition to the hosts
    private NewVm plan(
            Candidate vm,
            String path,
            StorageLocator storage,
            LibvirtTakeover takeover,
            DefinitionCopies copies) {
        var needs = new LinkedHashSet<String>();
        try {
            needs.addAll(storage.resources(vm.id(), vm.uses(), vm.home(), choices.isForced()));
        } catch (VmFailure refusal) {
            // Add the warnings, so that the operator can fix everything in one edit.
            var lines =
                    new ArrayList<>(DefinitionLoader.warnings(vm.id(), vm.found().definition()));
            lines.add(refusal.getMessage());
            throw new VmFailure(refusal.kind(), String.join("\n", lines));
        }
        var prepared =
                takeover.prepare(
                        new LibvirtTakeover.Domain(
                                vm.id(),
                                vm.found().definition(),
                                vm.home(),
                                vm.host().isPresent(),
                                vm.guest()),
                        /* former= */ Optional.empty());
        prepared.obstacle()
                .ifPresent(it -> {
                    if (!choices.isForced())
                        throw VmFailure.refusal(it + " To add it anyway, add --force.");
                    remarks.add("Warning: " + it);
                });
        Definition definition = prepared.definition();
        takeover.removeOwnDefinition(definition);
        // The VM also needs the storage that holds its definition and its state copy.
        Stream.concat(Stream.of(path), definition.stateCopy().map(StateCopy::directory).stream())
                .forEach(it -> storage.on(vm.home()).resource(it).ifPresent(needs::add));
        var planned =
                copies.plan(
                        path,
                        definition.text(),
                        /* inCib= */ Optional.empty(),
                        vm.found().origin());
        var added =
                new NewVm(
                        vm.id(),
                        definition,
                        path,
                        vm.host(),
                        List.copyOf(needs),
                        choices.parameters(),
                        DefinitionNotes.NONE.withVersion(planned.version(), planned.lacking()));
        remarks.addAll(
                storage.warnings(
                        vm.id(),
                        definition,
                        vm.uses(),
                        vm.home(),
                        resources.parameters(added).getOrDefault("migrate_options", "")));
        return added;
    }

    private VmProcedure procedure() {
        if (!choices.isForced() && !candidates.isEmpty()) {
            var identities = new IdentityCheck(hosts, ids);
            candidates.forEach(it ->
                    identities.claim(
                            it.id(), it.found().definition(), /* former= */ Optional.empty()));
        }
        var storage = new StorageLocator(hosts, candidates.stream().flatMap(this::sources));
        var fileHosts = new LinkedHashMap<String, DefinitionCopies.FileHosts>();
        for (Candidate vm : candidates)
            fileHosts.put(path(vm, storage), storage.fileHosts(path(vm, storage), vm.home()));
        var copies = new DefinitionCopies(hosts, fileHosts);
        var takeover = new LibvirtTakeover(hosts, storage, choices.state());
        List<NewVm> vms =
                candidates.stream()
                        .map(it -> plan(it, path(it, storage), storage, takeover, copies))
                        .toList();
        // Tell the operator which capabilities the VMs lack under their kind of hypervisor.
        var kinds = new HashMap<String, GuestKind>();
        vms.forEach(it -> kinds.put(it.id(), it.definition().guestKind()));
        for (GuestLimits it : GuestLimits.of(ids, id -> Optional.ofNullable(kinds.get(id))))
            remarks.add(it.sentence() + " " + it.consequences());
        remarks.addAll(0, takeover.remarks());
        remarks.addAll(0, copies.remarks());
        var histories = new HistoryEraser(hosts.cluster, REPEAT);
        return new VmProcedure(
                new AddVms(ids, vms, choices.isStopped(), remarks),
                () -> {
                    // This step is repeated if the request has to be planned again.
                    if (isPrepared) return;
                    takeover.saveState(REPEAT);
                    copies.write(REPEAT);
                    hosts.change(autostarts, REPEAT);
                    // A host would skip the probe if it still had the history of a former
                    // resource with this name.
                    histories.erase(ids);
                    isPrepared = true;
                },
                () -> {
                    // Complete any `systole remove` that was left unfinished.
                    histories.endRelease();
                    takeover.finish("The VM is in the cluster. Do not use that definition.");
                });
    }
}
