package io.systole.host.helper;

import io.systole.control.definition.Definition;
import io.systole.control.definition.DeviceChange;
import io.systole.control.definition.DomainComparison;
import io.systole.control.facts.GuestReport;
import io.systole.control.migration.Hypervisor.Guest;
import io.systole.control.migration.PrecheckFormat;
import io.systole.control.migration.PrecheckResult.Found;
import io.systole.control.report.VmFinding.Kind;
import io.systole.host.helper.LibvirtGuests.RunningDomain;
import io.systole.host.protocol.GuestReportFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Compares the running libvirt guests with their definitions, and saves their TPM state and UEFI variables. Runs in the root
/// helper. Not thread-safe.
final class GuestInspector {
    private record Comparison(
            Definition defined,
            Definition other,
            List<String> images,
            List<DeviceChange> changes) {}

    private final LocalDefinitions definitions;
    private final LibvirtGuests guests;
    private final DiskJobs jobs = new DiskJobs();
    private final Path root;
    private final Map<String, Comparison> comparisons = new HashMap<>();
    private final StateSaver saver;
    private Set<String> unreadable = Set.of();

    GuestInspector(
            LocalDefinitions definitions, LibvirtGuests guests, StateSaver saver, Path root) {
        this.definitions = definitions;
        this.guests = guests;
        this.saver = saver;
        this.root = root;
    }

    /// @return the lines of [GuestReportFormat] and [PrecheckFormat]
    List<String> inspect(List<Guest> vms) throws IOException {
        var byUri = new LinkedHashMap<String, Map<String, Guest>>();
        var copies = new HashMap<Guest, LocalDefinitions.Entry>();
        for (Guest vm : vms) {
            if (vm.isXen()) continue;
            // The prechecks report a definition that is missing or unreadable.
            Optional<LocalDefinitions.Entry> copy = readable(vm);
            Optional<Definition> definition = copy.flatMap(it -> it.check().definition());
            if (definition.isEmpty()) continue;
            copies.put(vm, copy.orElseThrow());
            byUri.computeIfAbsent(
                            vm.parameters().getOrDefault("hypervisor", "").isEmpty()
                                    ? definition.get().hypervisor()
                                    : vm.libvirtUri(),
                            _ -> new LinkedHashMap<>())
                    .put(definition.get().name(), vm);
        }
        var lines = new ArrayList<String>();
        Set<String> unreadableBefore = unreadable;
        unreadable = new HashSet<>();
        for (var hypervisor : byUri.entrySet()) {
            Map<String, Guest> byDomain = hypervisor.getValue();
            LibvirtGuests.Answer answer = guests.running(hypervisor.getKey(), byDomain.keySet());
            for (RunningDomain domain : answer.running().values()) {
                Guest vm = Objects.requireNonNull(byDomain.get(domain.xml().name()));
                if (!domain.isInTransit())
                    lines.addAll(inspect(vm, Objects.requireNonNull(copies.get(vm)), domain));
            }
            answer.unreadable()
                    .forEach((domain, error) -> {
                        String id = Objects.requireNonNull(byDomain.get(domain)).resource();
                        unreadable.add(id);
                        // The first time, the domain may just be starting or ending.
                        if (unreadableBefore.contains(id))
                            lines.add(
                                    PrecheckFormat.format(
                                            new Found(id, Kind.GUEST_UNREADABLE, error)));
                    });
        }
        saver.retain(vms.stream().map(Guest::resource).collect(Collectors.toSet()));
        return lines;
    }

    private Optional<LocalDefinitions.Entry> readable(Guest vm) {
        try {
            return definitions.recent(vm);
        } catch (IOException failure) {
            return Optional.empty();
        }
    }

    private List<String> inspect(Guest vm, LocalDefinitions.Entry copy, RunningDomain domain)
            throws IOException {
        String id = vm.resource();
        Definition definition = copy.check().definition().orElseThrow();
        Comparison comparison = compare(id, definition, domain.xml());
        List<DeviceChange> changes = comparison.changes();
        var found = new ArrayList<Found>();
        domain.pause()
                .ifPresent(it ->
                        found.add(
                                new Found(
                                        id,
                                        Kind.PAUSED,
                                        id.equals(definition.name())
                                                ? it
                                                : it + "; its domain is " + definition.name())));
        try {
            jobs.of(root, definition.name())
                    .ifPresent(it -> found.add(new Found(id, Kind.DISK_JOB, it.format())));
        } catch (IOException failure) {
            found.add(new Found(id, Kind.GUEST_UNREADABLE, String.valueOf(failure.getMessage())));
        }
        String own =
                root.resolve("etc/libvirt/qemu").resolve(definition.name() + ".xml").toString();
        Optional<Definition> persistent =
                definitions
                        .read(own, Definition.Kind.LIBVIRT)
                        // If libvirt's own definition is older than the copy, it is a remnant that
                        // the agent could not remove.
                        .filter(it -> it.copy().modified().isAfter(copy.copy().modified()))
                        .flatMap(it -> it.check().definition());
        // Skip devices in which the running guest differs from the file too: such a difference is
        // reported as a change of the guest, or comes from an edit.
        if (persistent.isPresent())
            for (DeviceChange it :
                    compare(id + " in libvirt", definition, persistent.get()).changes())
                if (changes.stream().noneMatch(live -> live.key().equals(it.key())))
                    found.add(new Found(id, Kind.LIBVIRT_CHANGED, it.describe()));
        saver.update(id, definition, domain.xml()).ifPresent(found::add);
        var lines =
                new ArrayList<>(
                        GuestReportFormat.format(
                                new GuestReport(
                                        id,
                                        copy.copy().digest(),
                                        copy.copy().version().isEmpty(),
                                        comparison.images(),
                                        changes)));
        found.forEach(it -> lines.add(PrecheckFormat.format(it)));
        return lines;
    }

    private Comparison compare(String key, Definition defined, Definition other) {
        return comparisons.compute(
                key,
                (_, known) ->
                        known != null && known.defined.equals(defined) && known.other.equals(other)
                                ? known
                                : new Comparison(
                                        defined,
                                        other,
                                        DomainComparison.images(defined),
                                        DomainComparison.between(defined, other)));
    }
}
