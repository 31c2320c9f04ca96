package io.systole.host.driver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.XenDiskComparison;
import io.systole.control.guest.facts.GuestNeeds;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.migration.Hypervisor.Job;
import io.systole.control.guest.xen.XenDomain;
import io.systole.control.guest.xen.XenDomain.State;
import io.systole.host.files.FileErrors;
import io.systole.host.protocol.HypervisorLoad;
import io.systole.host.protocol.ListedDomain;
import io.systole.host.protocol.ListedDomain.Migration;
import io.systole.model.GuestKind;
import io.systole.model.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/// The [GuestDriver] for Xen by `xl`.
final class XlDriver implements GuestDriver {
    /// How long the guests' disks are cached. Nothing shows that they have changed, and the query is costly.
    private static final Duration DISKS_MAX_AGE = Duration.ofSeconds(30);

    private final HostSystem host;
    private final LocalDefinitions definitions;
    private final InstantSource clock;
    private final Xl xl;
    private final XlMigrations migrations;

    private Map<String, List<String>> disks = Map.of();
    private Set<String> disksAskedFor = Set.of();
    private Set<String> recordsWhenAsked = Set.of();
    private Instant disksAskedAt = Instant.EPOCH;

    XlDriver(HostSystem host, LocalDefinitions definitions, InstantSource clock) {
        this.host = host;
        this.definitions = definitions;
        this.clock = clock;
        this.xl = new Xl(host);
        this.migrations = new XlMigrations(host, clock);
    }

    @Override
    public void clearCaches() {
        migrations.clear();
    }

    @Override
    public GuestKind kind() {
        return GuestKind.XL;
    }

    @Override
    public List<ListedDomain> list(Map<String, String> resources) throws IOException {
        // The processes are read before and after the list, so that a sender which ends or begins
        // meanwhile is seen too.
        XlProcesses before = XlProcesses.of(host);
        List<Xl.Row> rows = xl.list();
        XlProcesses after = XlProcesses.of(host);
        Set<String> senderArguments =
                Stream.concat(before.senderArguments(), after.senderArguments()).collect(toSet());
        // The id 0 is Domain-0, the host itself.
        Stream<ListedDomain> existing =
                rows.stream()
                        .filter(it -> it.id() != 0)
                        .map(it -> listed(it, resources, senderArguments));
        Set<String> guests = rows.stream().map(it -> XenDomain.guest(it.name())).collect(toSet());
        Stream<ListedDomain> rebooting =
                after.watchedGuests()
                        .filter(it -> !guests.contains(it))
                        .distinct()
                        .map(it ->
                                new ListedDomain(
                                        it,
                                        State.ENDED,
                                        Optional.ofNullable(resources.get(it)),
                                        /* id= */ OptionalInt.empty(),
                                        Migration.NONE));
        return Stream.concat(existing, rebooting).toList();
    }

    /// A domain is "sent" while an `xl` process migrates or saves it; the process has its name or id as an argument.
    private static ListedDomain listed(
            Xl.Row row, Map<String, String> resources, Set<String> senderArguments) {
        String guest = XenDomain.guest(row.name());
        boolean isSent =
                Stream.of(Integer.toString(row.id()), row.name(), guest)
                        .anyMatch(senderArguments::contains);
        return new ListedDomain(
                row.name(),
                row.state(),
                Optional.ofNullable(resources.get(guest)),
                OptionalInt.of(row.id()),
                isSent ? Migration.OUTGOING : Migration.NONE);
    }

    /// Destroys a domain that `xl migrate` has left behind, which is named `GUEST--incoming` or `GUEST--migratedaway`. The
    /// domain must still have this id and name, and be paused or suspended.
    void removeLeftover(int id, String name) throws IOException {
        // `isCopy` only tests the name for these suffixes, so the other arguments are arbitrary.
        if (!new XenDomain(name, id, State.PAUSED, /* isSent= */ false).isCopy())
            throw new IOException("'%s' is not the name of a leftover".formatted(name));
        if (xl.list().stream()
                .noneMatch(it ->
                        it.id() == id
                                && it.name().equals(name)
                                && (it.state() == State.PAUSED || it.state() == State.SUSPENDED)))
            throw new IOException("domain %d is not a paused or suspended %s".formatted(id, name));
        xl.destroy(id);
    }

    /// Compares the running guests' disks, and nothing else, with their definitions. The disks are read again when a domain
    /// has begun or ended, or when they are too old. A paused guest is not reported here, because a migration may have paused it.
    /// `XenDomainMonitor` reports paused domains, and looks for leftovers among them.
    @Override
    public synchronized Inspection inspect(Map<String, Definition> defined) throws IOException {
        updateDisks(domainRecords(), /* isDue= */ !disksAskedFor.containsAll(defined.keySet()));
        disksAskedFor = Set.copyOf(defined.keySet());
        var guests = new LinkedHashMap<String, InspectedGuest>();
        defined.forEach((domain, definition) -> {
            List<String> used = disks.get(domain);
            if (used != null)
                guests.put(
                        domain,
                        new InspectedGuest(
                                /* images= */ List.of(),
                                XenDiskComparison.between(definition, used),
                                /* pause= */ Optional.empty(),
                                /* xml= */ Optional.empty()));
        });
        return new Inspection(guests, Map.of());
    }

    @Override
    public synchronized Map<String, List<String>> others(Set<String> known) throws IOException {
        Set<String> records = domainRecords();
        if (records.isEmpty()) return Map.of();
        updateDisks(records, /* isDue= */ false);
        var found = new HashMap<String, List<String>>();
        disks.forEach((domain, sources) -> found.put(XenDomain.guest(domain), sources));
        found.keySet().removeAll(known);
        return Collections.unmodifiableMap(found);
    }

    private void updateDisks(Set<String> records, boolean isDue) throws IOException {
        Instant now = clock.instant();
        if (!isDue
                && records.equals(recordsWhenAsked)
                && Duration.between(disksAskedAt, now).abs().compareTo(DISKS_MAX_AGE) < 0) return;
        disks = readDisks();
        disksAskedAt = now;
        recordsWhenAsked = records;
    }

    /// Returns the names of the files that Xen's library keeps for each domain, from its creation until it is destroyed. They show
    /// that the domains have changed, without the cost of a process.
    private Set<String> domainRecords() throws IOException {
        return FileErrors.list(host.root().resolve("var/lib/xen")).stream()
                .map(it -> String.valueOf(it.getFileName()))
                .filter(it -> it.startsWith("userdata-d."))
                .collect(toSet());
    }

    private Map<String, List<String>> readDisks() throws IOException {
        try {
            return xl.disks();
        } catch (IOException failure) {
            if (HostSystem.isNotInstalled(failure)) return Map.of();
            throw failure;
        }
    }

    @Override
    public DomainFiles files(String domain) {
        return new DomainFiles(
                /* ownDefinition= */ Optional.empty(),
                /* savedImage= */ host.root().resolve("var/lib/xen/save").resolve(domain),
                /* snapshots= */ Optional.empty());
    }

    @Override
    public Map<String, Path> autostarts() throws IOException {
        List<Path> links = FileErrors.list(host.root().resolve("etc/xen/auto"));
        if (links.isEmpty() || isXendomainsDisabled()) return Map.of();
        var byDomain = new HashMap<String, Path>();
        for (Path link : links)
            definitions
                    .read(link.toString(), Definition.Kind.XEN)
                    .ifPresent(it -> byDomain.put(Definition.xlName(it.copy().text()), link));
        return Collections.unmodifiableMap(byDomain);
    }

    private boolean isXendomainsDisabled() {
        try {
            return host.attempt(
                            Duration.ofSeconds(5), List.of("systemctl", "is-enabled", "xendomains"))
                    .output()
                    .matches("disabled|masked.*");
        } catch (IOException withoutSystemd) {
            return false;
        }
    }

    @Override
    public Optional<String> shutdownService() throws IOException {
        return host.isActive("xendomains") && !isLimitedToAutostarts()
                ? Optional.of("xendomains")
                : Optional.empty();
    }

    /// Whether `xendomains` stops only the guests that it starts itself, those in `/etc/xen/auto`.
    private boolean isLimitedToAutostarts() throws IOException {
        for (String name : List.of("etc/default/xendomains", "etc/sysconfig/xendomains")) {
            Path file = host.root().resolve(name);
            if (FileErrors.exists(file)
                    && new String(Files.readAllBytes(file), UTF_8)
                            .lines()
                            .anyMatch(it -> it.matches("XENDOMAINS_AUTO_ONLY=[\"']?true.*")))
                return true;
        }
        return false;
    }

    @Override
    public List<String> connectionTest(Guest vm, NodeName target) throws IOException {
        if (!vm.parameters().getOrDefault("node_ip_attribute", "").isEmpty())
            throw new IOException("addresses from node_ip_attribute are not tried");
        return List.of("ssh", "-o", "BatchMode=yes", target.value(), "true");
    }

    @Override
    public Optional<Offer> offer() throws IOException {
        return Optional.of(xl.offer());
    }

    @Override
    public Map<String, GuestNeeds> needs(Map<String, Definition> defined) throws IOException {
        var needs = new HashMap<String, GuestNeeds>();
        for (Xl.Row row : xl.list()) {
            Definition definition = defined.get(row.name());
            if (definition != null)
                needs.put(
                        row.name(),
                        new GuestNeeds(
                                Integer.toString(row.id()),
                                XenFeatures.of(definition),
                                /* machine= */ ""));
        }
        return needs;
    }

    @Override
    public HypervisorLoad load(Map<String, String> resources) throws IOException {
        return xl.load(resources);
    }

    @Override
    public Job job(String domain) throws IOException {
        return migrations.job(domain);
    }

    @Override
    public void abort(String resource, String domain) throws IOException {
        migrations.abort(domain);
    }

    @Override
    public Optional<String> whyNotRunning(String domain) throws IOException {
        return list(Map.of()).stream()
                        .anyMatch(it ->
                                it.name().equals(domain)
                                        && it.state() == State.RUNNING
                                        && it.migration() == Migration.NONE)
                ? Optional.empty()
                : Optional.of("it is paused, rebooting or migrating");
    }

    @Override
    public Optional<Instant> bootedBefore(String domain) throws IOException {
        return xl.createdBefore(domain);
    }

    @Override
    public void powerOff(String domain) throws IOException {
        Optional<Xl.Row> row = xl.find(domain).filter(it -> it.id() != 0);
        if (row.isPresent()) xl.destroy(row.get().id());
    }
}
