package io.systole.host.driver;

import io.systole.cib.status.MemoryReport;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.facts.GuestNeeds;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.host.protocol.HostCapabilities;
import io.systole.host.protocol.HypervisorLoad;
import io.systole.host.protocol.ListedDomain;
import io.systole.model.GuestKind;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The drivers of this host. This is the one place that finds the driver and the domain name of a VM. Thread-safe.
public final class GuestDrivers {
    private final HostSystem host;
    private final LocalDefinitions definitions;
    private final LibvirtGuests libvirtGuests;
    private final XlDriver xl;

    /// By URI.
    private final Map<String, GuestDriver> libvirt = new ConcurrentHashMap<>();

    private final Map<GuestDriver, Optional<GuestDriver.Offer>> offers = new ConcurrentHashMap<>();

    /// @param root the directory that holds `etc`, `proc` and `run`
    public GuestDrivers(
            Programs programs,
            Path root,
            LocalDefinitions definitions,
            LibvirtGuests libvirtGuests,
            InstantSource clock) {
        this.host = new HostSystem(programs, root);
        this.definitions = definitions;
        this.libvirtGuests = libvirtGuests;
        this.xl = new XlDriver(host, definitions, clock);
    }

    /// Finds the VM by a recent reading of its definition. The prechecks report a definition that is missing or unreadable.
    public LocalVm find(Guest vm) {
        try {
            return find(vm, definitions.recent(vm));
        } catch (IOException | InvalidPathException unreadable) {
            return find(vm, Optional.empty());
        }
    }

    /// Finds the VM by this copy of its definition.
    public LocalVm find(Guest vm, Optional<LocalDefinitions.Entry> copy) {
        String defined = copy.map(it -> it.check().domain()).orElse("");
        String domain =
                vm.kind().domain(vm.resource(), vm.parameters(), defined).orElse(vm.resource());
        if (vm.kind() == GuestKind.XL) return new LocalVm(vm, copy, domain, xl);
        // Without the parameter `hypervisor` the agent takes libvirt's default. That default has to
        // fit the definition, so the definition's URI is used. The last resort is QEMU.
        String uri =
                firstGiven(
                        vm.parameters().getOrDefault("hypervisor", ""),
                        copy.flatMap(it -> it.check().definition())
                                .map(Definition::hypervisor)
                                .orElse(""),
                        vm.libvirtUri());
        return new LocalVm(vm, copy, domain, libvirt.computeIfAbsent(uri, this::libvirtDriver));
    }

    private static String firstGiven(String... values) {
        return Stream.of(values).filter(it -> !it.isEmpty()).findFirst().orElseThrow();
    }

    private GuestDriver libvirtDriver(String uri) {
        return switch (GuestKind.ofLibvirt(uri)) {
            case QEMU -> new QemuDriver(host, uri, libvirtGuests);
            case XEN_LIBVIRT -> new XenLibvirtDriver(host, uri, libvirtGuests);
            case XL, OTHER -> new LibvirtDriver(host, uri, libvirtGuests);
        };
    }

    /// Groups VMs by their drivers.
    public static Map<GuestDriver, List<LocalVm>> byDriver(List<LocalVm> vms) {
        return vms.stream()
                .collect(
                        Collectors.groupingBy(
                                LocalVm::driver, LinkedHashMap::new, Collectors.toList()));
    }

    /// Lists all domains of the hypervisors that these VMs use. A hypervisor that is not installed has none: this host may
    /// only vote for the quorum.
    public List<ListedDomain> list(List<Guest> vms) throws IOException {
        var domains = new ArrayList<ListedDomain>();
        for (var it : byDriver(vms.stream().map(this::find).toList()).entrySet())
            try {
                domains.addAll(it.getKey().list(resourcesByDomain(it.getValue())));
            } catch (IOException failure) {
                if (!HostSystem.isNotInstalled(failure)) throw failure;
            }
        return domains;
    }

    /// Returns the running guests that belong to none of these VMs, by name, each with the sources of its disks.
    public SortedMap<String, List<String>> others(List<Guest> vms) throws IOException {
        Set<String> known = resourcesByDomain(vms.stream().map(this::find).toList()).keySet();
        var guests = new TreeMap<>(xl.others(known));
        for (String uri : List.of("qemu:///system", "xen:///system"))
            guests.putAll(libvirt.computeIfAbsent(uri, this::libvirtDriver).others(known));
        guests.remove("Domain-0");
        return guests;
    }

    /// Returns the load of the first hypervisor that has any: a host runs Xen or QEMU. Each gets the names of all VMs, because
    /// Xen's guests may be spread over two drivers.
    public HypervisorLoad load(List<Guest> vms) throws IOException {
        List<LocalVm> found = vms.stream().map(this::find).toList();
        for (GuestDriver driver : byDriver(found).keySet())
            try {
                HypervisorLoad load = driver.load(resourcesByDomain(found));
                if (!load.equals(HypervisorLoad.NONE)) return load;
            } catch (IOException failure) {
                if (!HostSystem.isNotInstalled(failure)) throw failure;
            }
        return HypervisorLoad.NONE;
    }

    /// Returns what the first hypervisor offers, with the sizes of the VMs and the needs of their guests; empty if there is none.
    ///
    /// @param isFresh whether to ask the hypervisor for its offer again
    public Optional<HostCapabilities> capabilities(List<Guest> vms, boolean isFresh)
            throws IOException {
        if (isFresh) offers.clear();
        var sizes = new HashMap<String, Long>();
        var guests = new TreeMap<String, GuestNeeds>();
        Optional<GuestDriver.Offer> first = Optional.empty();
        for (var group : byDriver(vms.stream().map(this::find).toList()).entrySet()) {
            var definitions = new HashMap<String, Definition>();
            for (LocalVm vm : group.getValue())
                vm.definition()
                        .ifPresent(it -> {
                            definitions.put(vm.domain(), it);
                            sizes.put(vm.resource(), it.ordinaryMemory());
                        });
            // Without a definition, the driver may be a guess.
            if (definitions.isEmpty()
                    && group.getValue().stream()
                            .noneMatch(it ->
                                    it.driver() == xl
                                            || it.guest().parameters().containsKey("hypervisor")))
                continue;
            Optional<GuestDriver.Offer> offer = offer(group.getKey());
            if (offer.isEmpty()) continue;
            if (first.isEmpty()) first = offer;
            Map<String, GuestNeeds> needs = group.getKey().needs(definitions);
            for (LocalVm vm : group.getValue())
                Optional.ofNullable(needs.get(vm.domain()))
                        .ifPresent(it -> guests.put(vm.resource(), it));
        }
        return first.map(it ->
                new HostCapabilities(new MemoryReport(it.memory(), sizes), it.platform(), guests));
    }

    private Optional<GuestDriver.Offer> offer(GuestDriver driver) throws IOException {
        try {
            if (!offers.containsKey(driver)) offers.put(driver, driver.offer());
        } catch (IOException failure) {
            if (!HostSystem.isNotInstalled(failure)) throw failure;
        }
        return offers.getOrDefault(driver, Optional.empty());
    }

    private static Map<String, String> resourcesByDomain(List<LocalVm> vms) {
        var byDomain = new HashMap<String, String>();
        vms.forEach(it -> byDomain.put(it.domain(), it.resource()));
        return byDomain;
    }

    /// Destroys a domain that a failed migration of `xl` has left, and no other.
    public void removeLeftover(int id, String name) throws IOException {
        xl.removeLeftover(id, name);
    }

    public void clearCaches() {
        xl.clearCaches();
        libvirt.values().forEach(GuestDriver::clearCaches);
    }

    /// Powers a guest off, but only while its resource agent is stopping it.
    ///
    /// @param diskRequests if present, the guest must not have made more
    /// @return whether that was done
    public boolean endStoppingGuest(LocalVm vm, OptionalLong diskRequests) throws IOException {
        if (!exists(vm)
                || (diskRequests.isPresent()
                        && !diskRequests.equals(vm.driver().diskRequests(vm.domain()))))
            return false;
        if (host.processes(Pattern.compile("/resource\\.d/\\S+ stop$")).stream()
                .noneMatch(it -> it.hasInEnvironment("OCF_RESOURCE_INSTANCE=" + vm.resource())))
            return false;
        try {
            vm.driver().powerOff(vm.domain());
            return true;
        } catch (IOException failure) {
            if (exists(vm)) throw failure;
            return false;
        }
    }

    private static boolean exists(LocalVm vm) throws IOException {
        return vm.driver().list(Map.of()).stream().anyMatch(it -> it.name().equals(vm.domain()));
    }
}
