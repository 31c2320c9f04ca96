package io.systole.host.helper;

import static java.util.stream.Collectors.toSet;

import io.systole.control.cluster.report.VmFinding.Kind;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DefinitionCopy;
import io.systole.control.guest.definition.DeviceChange;
import io.systole.control.guest.facts.GuestReport;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.migration.PrecheckFormat;
import io.systole.control.guest.migration.PrecheckResult.Found;
import io.systole.host.driver.ComparisonCache;
import io.systole.host.driver.GuestDriver;
import io.systole.host.driver.GuestDriver.InspectedGuest;
import io.systole.host.driver.GuestDrivers;
import io.systole.host.driver.LocalDefinitions;
import io.systole.host.driver.LocalVm;
import io.systole.host.protocol.GuestReportFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The part of the root helper that compares the running guests with their definitions, and saves their TPM state and UEFI
/// variables. Not thread-safe.
final class GuestInspector {
    private final GuestDrivers drivers;
    private final LocalDefinitions definitions;
    private final StateSaver saver;
    private final ComparisonCache comparisons = new ComparisonCache();

    /// The VMs whose guests could not be read in the last inspection.
    private Set<String> unreadable = Set.of();

    GuestInspector(GuestDrivers drivers, LocalDefinitions definitions, StateSaver saver) {
        this.drivers = drivers;
        this.definitions = definitions;
        this.saver = saver;
    }

    /// Any thread may call this.
    void clearCache() {
        comparisons.clear();
    }

    /// Inspects those of the VMs that run here, and begins the saves that are due.
    ///
    /// @return the lines of [GuestReportFormat] and [PrecheckFormat]
    List<String> inspect(List<Guest> guests) throws IOException {
        // The prechecks report a definition that is missing or invalid.
        List<LocalVm> vms =
                guests.stream()
                        .map(drivers::find)
                        .filter(it -> it.definition().isPresent())
                        .toList();
        var lines = new ArrayList<String>();
        Set<String> unreadableBefore = unreadable;
        unreadable = new HashSet<>();
        for (var group : GuestDrivers.byDriver(vms).entrySet()) {
            var defined = new LinkedHashMap<String, Definition>();
            group.getValue().forEach(it -> defined.put(it.domain(), it.definition().orElseThrow()));
            GuestDriver.Inspection inspection = group.getKey().inspect(defined);
            for (LocalVm vm : group.getValue()) {
                InspectedGuest guest = inspection.guests().get(vm.domain());
                if (guest != null) lines.addAll(report(vm, guest));
                String error = inspection.unreadable().get(vm.domain());
                if (error == null) continue;
                unreadable.add(vm.resource());
                // Only the second error in a row is reported: at the first, the domain may just be
                // starting or ending.
                if (unreadableBefore.contains(vm.resource()))
                    lines.add(
                            PrecheckFormat.format(
                                    new Found(vm.resource(), Kind.GUEST_UNREADABLE, error)));
            }
        }
        // The saver forgets the VMs that are not in this request.
        saver.retain(guests.stream().map(Guest::resource).collect(toSet()));
        return lines;
    }

    /// Returns the lines about one running guest: how it differs from its definition, and findings such as a pause or a
    /// disk job. Also lets the [StateSaver] save the guest's state.
    private List<String> report(LocalVm vm, InspectedGuest guest) throws IOException {
        String id = vm.resource();
        DefinitionCopy copy = vm.copy().orElseThrow().copy();
        var found = new ArrayList<Found>();
        guest.pause()
                .ifPresent(it ->
                        found.add(
                                new Found(
                                        id,
                                        Kind.PAUSED,
                                        id.equals(vm.domain())
                                                ? it
                                                : it + "; its domain is " + vm.domain())));
        try {
            vm.driver()
                    .diskJob(vm.domain())
                    .ifPresent(it -> found.add(new Found(id, Kind.DISK_JOB, it.format())));
        } catch (IOException failure) {
            found.add(new Found(id, Kind.GUEST_UNREADABLE, String.valueOf(failure.getMessage())));
        }
        // Skip devices in which the running guest differs from the file too: such a difference is
        // reported as a change of the guest, or comes from an edit.
        for (DeviceChange it : changesInLibvirt(vm, copy))
            if (guest.changes().stream().noneMatch(live -> live.key().equals(it.key())))
                found.add(new Found(id, Kind.LIBVIRT_CHANGED, it.describe()));
        guest.xml()
                .flatMap(it -> saver.update(id, vm.definition().orElseThrow(), it))
                .ifPresent(found::add);

        var lines =
                new ArrayList<>(
                        GuestReportFormat.format(
                                new GuestReport(
                                        id,
                                        copy.digest(),
                                        /* isByHand= */ copy.version().isEmpty(),
                                        guest.images(),
                                        guest.changes())));
        found.forEach(it -> lines.add(PrecheckFormat.format(it)));
        return lines;
    }

    /// Returns how libvirt's own definition differs from the cluster's. One that is older than the cluster's copy does not count:
    /// it is a remnant that the agent could not remove.
    private List<DeviceChange> changesInLibvirt(LocalVm vm, DefinitionCopy copy)
            throws IOException {
        Optional<Path> own = vm.driver().files(vm.domain()).ownDefinition();
        if (own.isEmpty()) return List.of();
        Definition defined = vm.definition().orElseThrow();
        return definitions
                .read(own.get().toString(), defined.kind())
                .filter(it -> it.copy().modified().isAfter(copy.modified()))
                .flatMap(it -> it.check().definition())
                .map(it -> comparisons.between(defined, it).changes())
                .orElse(List.of());
    }
}
