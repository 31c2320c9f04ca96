package io.systole.host.helper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.definition.Definition;
import io.systole.control.definition.StateCopy;
import io.systole.control.facts.DefinitionPrecheck;
import io.systole.control.migration.Hypervisor.Guest;
import io.systole.control.migration.PrecheckResult;
import io.systole.control.migration.PrecheckResult.Found;
import io.systole.control.report.MigrationProblem;
import io.systole.control.report.MissedPrecheck;
import io.systole.control.report.VmFinding;
import io.systole.control.report.VmFinding.Kind;
import io.systole.control.vm.DefinitionRisks;
import io.systole.control.vm.StorageResources;
import io.systole.host.files.FileErrors;
import io.systole.host.state.LibvirtHook;
import io.systole.host.state.StateKeeper;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The part of the root helper that runs the migration prechecks: it finds out whether this host has the files and bridges that
/// the cluster's VMs need. An instance serves one request.
final class HostPrechecker {
    private final ConfiguredVms cluster;
    private final LocalDefinitions definitions;
    private final LibvirtGuests guests;
    private final Path root;
    private final LocalFiles files;
    private final StateKeeper keeper;
    private final LibvirtHook hook;
    private final StorageResources.OnHost storage;

    /// The files in `/etc/xen/auto`, by domain name.
    private final Map<String, Path> xenAutostarts = new HashMap<>();

    HostPrechecker(
            ConfiguredVms cluster,
            LocalDefinitions definitions,
            LibvirtGuests guests,
            LocalFiles files,
            StateKeeper keeper,
            LibvirtHook hook) {
        this.cluster = cluster;
        this.definitions = definitions;
        this.guests = guests;
        this.root = files.root();
        this.files = files;
        this.keeper = keeper;
        this.hook = hook;
        this.storage = cluster.storage.on(files::locate);
    }

    /// @param running the VMs that run on this host
    List<PrecheckResult> check(List<Guest> vms, Set<String> running, Programs programs)
            throws IOException {
        var results = new ArrayList<PrecheckResult>();
        if (vms.stream().anyMatch(Guest::isXen)) {
            findXenAutostarts(programs);
            if (isActive("xendomains") && !isLimitedToAutostarts())
                results.add(new Found(VmFinding.ALL, Kind.GUEST_SERVICE, "xendomains"));
        }
        if (!vms.stream().allMatch(Guest::isXen) && isActive("libvirt-guests"))
            results.add(new Found(VmFinding.ALL, Kind.GUEST_SERVICE, "libvirt-guests"));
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
        for (Path mount : files.hungMounts())
            results.add(new Found(VmFinding.ALL, Kind.MOUNT_HANGS, mount.toString()));
        hook.refusal()
                .ifPresent(it -> results.add(new Found(VmFinding.ALL, Kind.HOOK_REFUSED, it)));
        return results;
    }

    /// Finds out whether the hook would restore the VM's TPM state and UEFI variables here.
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

    private List<PrecheckResult> check(Guest vm, boolean isRunning) throws IOException {
        Optional<LocalDefinitions.Entry> copy = definitions.of(vm);
        if (copy.isEmpty()) return List.of(DefinitionPrecheck.missing(vm));
        String id = vm.resource();
        String domain = LocalDefinitions.domain(vm, copy.get());
        var results = new ArrayList<>(copy.get().check().run(vm, files));
        String own = root.resolve("etc/libvirt/qemu").resolve(domain + ".xml").toString();
        if (!isRunning
                && !vm.isXen()
                && !vm.definition().equals(Optional.of(own))
                && definitions.read(own, Definition.Kind.LIBVIRT).isPresent())
            results.add(new Found(id, Kind.OWN_DEFINITION, ""));
        Path autostart =
                vm.isXen()
                        ? xenAutostarts.get(domain)
                        : root.resolve("etc/libvirt/qemu/autostart/" + domain + ".xml");
        if (autostart != null && FileErrors.exists(autostart))
            results.add(new PrecheckResult.Autostarts(id, autostart.toString()));
        Path libvirt = root.resolve("var/lib/libvirt/qemu");
        if (files.exists(libvirt.resolve("save/" + domain + ".save").toString()))
            results.add(new Found(id, Kind.SAVED_IMAGE, domain));
        Path snapshots = libvirt.resolve("snapshot/" + domain);
        if (isRunning && files.access(snapshots, () -> !list(snapshots).isEmpty()))
            results.add(new Found(id, Kind.SNAPSHOTS, domain));
        copy.get()
                .check()
                .definition()
                .ifPresent(definition -> {
                    var risks = new DefinitionRisks(id, definition, storage);
                    if (isRunning) results.addAll(risks.ofRunning(it -> cluster.needs(id, it)));
                    results.addAll(
                            risks.ofState(
                                    guests.last(domain)
                                            .filter(_ -> isRunning)
                                            .map(LibvirtGuests.RunningDomain::xml)
                                            .orElse(definition)));
                });
        return results;
    }

    private static List<Path> list(Path directory) throws IOException {
        if (!FileErrors.exists(directory)) return List.of();
        try (var entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    private void findXenAutostarts(Programs programs) throws IOException {
        List<Path> links = list(root.resolve("etc/xen/auto"));
        if (links.isEmpty() || isXendomainsDisabled(programs)) return;
        for (Path link : links)
            definitions
                    .read(link.toString(), Definition.Kind.XEN)
                    .ifPresent(it -> xenAutostarts.put(it.check().domain(), link));
    }

    private static boolean isXendomainsDisabled(Programs programs) {
        try {
            return programs.run(
                            Duration.ofSeconds(5), List.of("systemctl", "is-enabled", "xendomains"))
                    .output()
                    .matches("disabled|masked.*");
        } catch (ToolException withoutSystemd) {
            return false;
        }
    }

    /// Looks for the link that systemd keeps for each active unit.
    private boolean isActive(String service) throws IOException {
        return FileErrors.exists(
                root.resolve("run/systemd/units/invocation:" + service + ".service"),
                LinkOption.NOFOLLOW_LINKS);
    }

    private boolean isLimitedToAutostarts() throws IOException {
        for (String name : List.of("etc/default/xendomains", "etc/sysconfig/xendomains"))
            if (FileErrors.exists(root.resolve(name))
                    && new String(Files.readAllBytes(root.resolve(name)), UTF_8)
                            .lines()
                            .anyMatch(it -> it.matches("XENDOMAINS_AUTO_ONLY=[\"']?true.*")))
                return true;
        return false;
    }
}
