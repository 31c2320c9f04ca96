package io.systole.pacemaker.helper;

import io.systole.control.definition.Definition;
import io.systole.control.definition.DeviceChange;
import io.systole.control.definition.DomainComparison;
import io.systole.control.definition.StateCopy;
import io.systole.control.facts.GuestReport;
import io.systole.control.migration.Hypervisor.Guest;
import io.systole.control.migration.PrecheckResult.Found;
import io.systole.control.report.VmFinding.Kind;
import io.systole.pacemaker.definition.GuestReportFormat;
import io.systole.pacemaker.definition.PrecheckFormat;
import io.systole.pacemaker.helper.LibvirtGuests.RunningDomain;
import io.systole.pacemaker.tools.FileStamp;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Compares the running libvirt guests with their definitions, and saves their TPM state and UEFI variables. Runs in the root
/// helper. Not thread-safe.
final class GuestInspector {
    /// Files that seem unchanged are saved again after this time: a copy may have been deleted, or a change may have kept the
    /// mtime.
    private static final Duration SAVE_AGAIN = Duration.ofSeconds(30);

    private record Comparison(
            Definition defined,
            Definition other,
            List<String> images,
            List<DeviceChange> changes) {}

    private record Saved(StateCopy copy, List<Optional<FileStamp>> stamps, Instant at) {}

    private final LocalDefinitions definitions;
    private final LibvirtGuests guests;
    private final DiskJobs jobs = new DiskJobs();
    private final Path root;
    private final Map<String, Comparison> comparisons = new HashMap<>();
    private final Map<String, Saved> saved = new HashMap<>();

    GuestInspector(LocalDefinitions definitions, LibvirtGuests guests, Path root) {
        this.definitions = definitions;
        this.guests = guests;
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
        for (var hypervisor : byUri.entrySet())
            for (RunningDomain domain :
                    guests.running(hypervisor.getKey(), hypervisor.getValue().keySet()).values()) {
                Guest vm = Objects.requireNonNull(hypervisor.getValue().get(domain.xml().name()));
                if (!domain.isInTransit())
                    lines.addAll(inspect(vm, Objects.requireNonNull(copies.get(vm)), domain));
            }
        return lines;
    }

    private Optional<LocalDefinitions.Entry> readable(Guest vm) {
        try {
            return definitions.of(vm);
        } catch (IOException unreadable) {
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
        if (definition.stateCopy().isPresent())
            try {
                save(id, definition, domain.xml());
            } catch (IOException failure) {
                found.add(new Found(id, Kind.STATE_NOT_SAVED, HelperService.cause(failure)));
            }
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

    private void save(String vm, Definition definition, Definition guest) throws IOException {
        StateCopy copy = definition.stateCopy().orElseThrow();
        var files = new StateFiles(guest, copy);
        var now = new Saved(copy, files.stamps(), Instant.now());
        Saved before = saved.get(vm);
        if (before != null
                && before.copy.equals(copy)
                && before.stamps.equals(now.stamps)
                && Duration.between(before.at, now.at).abs().compareTo(SAVE_AGAIN) < 0) return;
        files.save(true);
        if (!guest.stateCopy().equals(definition.stateCopy()))
            guests.note(definition.hypervisor(), guest.name(), copy);
        saved.put(vm, now);
    }
}
