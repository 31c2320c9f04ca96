package io.systole.host.helper;

import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.cluster.report.VmFinding.Kind;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.GuestIdentity;
import io.systole.control.guest.definition.HostUse;
import io.systole.control.guest.definition.StateCopy;
import io.systole.control.guest.facts.DefinitionPrecheck;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.control.guest.migration.PrecheckResult.Found;
import io.systole.control.guest.vm.DefinitionRisks;
import io.systole.control.guest.vm.StorageResources;
import io.systole.host.driver.GuestDriver;
import io.systole.host.driver.GuestDrivers;
import io.systole.host.driver.LibvirtGuests;
import io.systole.host.driver.LocalDefinitions;
import io.systole.host.driver.LocalVm;
import io.systole.host.files.FileErrors;
import io.systole.host.state.LibvirtHook;
import io.systole.host.state.StateKeeper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The part of the root helper that runs the migration prechecks: it finds out whether this host has the files and bridges that
/// the cluster's VMs need. An instance serves one request.
final class HostPrechecker {
    private static final int USUAL_MTU = 1500;

    private final ConfiguredVms cluster;
    private final GuestDrivers drivers;
    private final LocalDefinitions definitions;
    private final LibvirtGuests guests;
    private final LocalFiles files;
    private final StateKeeper keeper;
    private final LibvirtHook hook;
    private final StorageResources.OnHost storage;

    /// The files that start guests at boot, by driver and domain name. They are read once, before the VMs are checked.
    private final Map<GuestDriver, Map<String, Path>> autostarts = new HashMap<>();

    /// The VM that was first seen with each identity.
    private final Map<GuestIdentity, String> owners = new HashMap<>();

    private final Set<String> bridges = new TreeSet<>();

    HostPrechecker(
            ConfiguredVms cluster,
            GuestDrivers drivers,
            LocalDefinitions definitions,
            LibvirtGuests guests,
            LocalFiles files,
            StateKeeper keeper,
            LibvirtHook hook) {
        this.cluster = cluster;
        this.drivers = drivers;
        this.definitions = definitions;
        this.guests = guests;
        this.files = files;
        this.keeper = keeper;
        this.hook = hook;
        this.storage = cluster.storage.on(files::locate);
    }

    /// Checks the host as a whole, and each VM. A VM whose files can't be read is reported as unchecked.
    ///
    /// @param running the VMs that run on this host
    List<PrecheckResult> check(List<Guest> vms, Set<String> running) throws IOException {
        var results = new ArrayList<PrecheckResult>();
        // The services that act on guests when the host shuts down, behind the cluster's back.
        var services = new LinkedHashSet<String>();
        for (GuestDriver driver :
                GuestDrivers.byDriver(vms.stream().map(drivers::find).toList()).keySet()) {
            autostarts.put(driver, driver.autostarts());
            driver.shutdownService().ifPresent(services::add);
        }
        services.forEach(it -> results.add(new Found(VmFinding.ALL, Kind.GUEST_SERVICE, it)));
        for (Guest vm : vms)
            try {
                stateDefect(vm).ifPresent(results::add);
                results.addAll(check(vm, running.contains(vm.resource())));
            } catch (IOException | UncheckedIOException | InvalidPathException unreadable) {
                results.add(
                        PrecheckResult.Unchecked.of(
                                vm.resource(),
                                MissedPrecheck.Reason.FILES,
                                FileErrors.describe(unreadable)));
            }
        results.addAll(bridgeFindings());
        for (Path mount : files.hungMounts())
            results.add(new Found(VmFinding.ALL, Kind.MOUNT_HANGS, mount.toString()));
        // The last trial may have shown that libvirt is not allowed to run the hook.
        hook.refusal()
                .ifPresent(it -> results.add(new Found(VmFinding.ALL, Kind.HOOK_REFUSED, it)));
        return results;
    }

    /// A local disk is another one on each host, so VMs that stay on their hosts may name the same.
    private List<Found> sharedIdentities(String vm, Definition definition) {
        var found = new ArrayList<Found>();
        for (GuestIdentity it :
                GuestIdentity.of(definition, path -> files.locate(path).names().getFirst())) {
            String owner = owners.putIfAbsent(it, vm);
            boolean isDisk = it.kind() == GuestIdentity.Kind.DISK;
            if (owner != null
                    && !(isDisk && it.value().startsWith("/") && storage.isLocal(it.value())))
                found.add(
                        new Found(
                                vm,
                                isDisk ? Kind.SHARED_DISK : Kind.SHARED_IDENTITY,
                                it.describe(owner)));
        }
        return found;
    }

    private List<Found> bridgeFindings() throws IOException {
        var found = new ArrayList<Found>();
        for (String bridge : bridges) {
            if (files.bridgeNumber(bridge, "bridge/stp_state") > 0
                    && files.bridgeNumber(bridge, "bridge/forward_delay") > 0)
                found.add(new Found(VmFinding.ALL, Kind.BRIDGE_WAITS, bridge));
            int mtu = files.bridgeNumber(bridge, "mtu");
            if (mtu > 0 && mtu != USUAL_MTU)
                found.add(
                        new Found(
                                VmFinding.ALL, Kind.BRIDGE_MTU, bridge + " with an MTU of " + mtu));
        }
        return found;
    }

    /// Returns a defect if libvirt's hook could not restore the VM's TPM state and UEFI variables on this host.
    private Optional<PrecheckResult> stateDefect(Guest vm) throws IOException {
        Optional<Definition> definition = definitions.of(vm).flatMap(it -> it.check().definition());
        Optional<StateCopy> copy = definition.flatMap(Definition::stateCopy);
        if (copy.isEmpty()) return Optional.empty();
        Optional<String> cause;
        try {
            cause = hook.absence();
            if (cause.isEmpty()) keeper.verify(definition.get(), copy.get());
        } catch (IOException failure) {
            cause = Optional.of(FileErrors.describe(failure));
        }
        return cause.map(it ->
                new PrecheckResult.Lacks(
                        vm.resource(), MigrationProblem.Kind.STATE_UNAVAILABLE, it));
    }

    /// Checks one VM: its definition and files, and what the hypervisor keeps for its domain.
    private List<PrecheckResult> check(Guest vm, boolean isRunning) throws IOException {
        Optional<LocalDefinitions.Entry> definitionFile = definitions.of(vm);
        if (definitionFile.isEmpty()) return List.of(DefinitionPrecheck.missing(vm));
        String id = vm.resource();
        LocalVm local = drivers.find(vm, definitionFile);
        String domain = local.domain();
        var results = new ArrayList<>(definitionFile.get().check().run(vm, files));
        GuestDriver.DomainFiles hypervisorFiles = local.driver().files(domain);
        // If libvirt has its own definition of a VM that runs elsewhere, a backup tool on this host
        // takes the guest for shut off. The file does not count if the cluster uses it as the
        // definition.
        Optional<Path> libvirtDefinition =
                hypervisorFiles
                        .ownDefinition()
                        .filter(it -> !vm.definition().equals(Optional.of(it.toString())));
        if (!isRunning
                && libvirtDefinition.isPresent()
                && FileErrors.exists(libvirtDefinition.get()))
            results.add(new Found(id, Kind.OWN_DEFINITION, /* subject= */ ""));
        Path autostart = autostarts.getOrDefault(local.driver(), Map.of()).get(domain);
        if (autostart != null) results.add(new PrecheckResult.Autostarts(id, autostart.toString()));
        // The hypervisor would start the guest from saved memory instead of booting it.
        if (files.exists(hypervisorFiles.savedImage().toString()))
            results.add(new Found(id, Kind.SAVED_IMAGE, domain));
        // libvirt refuses to migrate a guest of which it has snapshots.
        Optional<Path> snapshots = hypervisorFiles.snapshots().filter(_ -> isRunning);
        if (snapshots.isPresent()
                && files.access(snapshots.get(), () -> !FileErrors.list(snapshots.get()).isEmpty()))
            results.add(new Found(id, Kind.SNAPSHOTS, domain));
        local.definition()
                .ifPresent(definition -> {
                    results.addAll(sharedIdentities(id, definition));
                    for (HostUse it : definition.uses())
                        if (it.role() == HostUse.Role.BRIDGE) bridges.add(it.source());
                    var risks = new DefinitionRisks(id, definition, storage);
                    // These are the risks for migration and storage. `needs` shows whether the
                    // cluster starts a storage resource before the VM.
                    if (isRunning) results.addAll(risks.ofRunning(it -> cluster.needs(id, it)));
                    if (cluster.check(id).isPresent() && definition.lacksPanicDevice())
                        results.add(new Found(id, Kind.NO_PANIC_DEVICE, /* subject= */ ""));
                    // Look for TPM state or UEFI variables that a stop or a move would lose. A
                    // running guest's own XML shows which of these files it really uses.
                    Definition inEffect =
                            guests.last(domain)
                                    .filter(_ -> isRunning)
                                    .map(LibvirtGuests.RunningDomain::xml)
                                    .orElse(definition);
                    results.addAll(risks.ofState(inEffect));
                });
        return List.copyOf(results);
    }
}
