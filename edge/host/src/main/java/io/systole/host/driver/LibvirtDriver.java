package io.systole.host.driver;

import static java.util.Objects.requireNonNull;

import io.systole.cib.document.Element;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.HostUse;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.xen.XenDomain.State;
import io.systole.host.driver.LibvirtGuests.RunningDomain;
import io.systole.host.files.FileErrors;
import io.systole.host.files.LibvirtRunDirectory;
import io.systole.host.protocol.ListedDomain;
import io.systole.host.protocol.ListedDomain.Migration;
import io.systole.model.GuestKind;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The [GuestDriver] for what all of libvirt's hypervisors have in common. By itself it serves [GuestKind#OTHER].
sealed class LibvirtDriver implements GuestDriver permits QemuDriver, XenLibvirtDriver {
    /// The timeout of a call of `virsh`.
    static final Duration LIMIT = Duration.ofSeconds(20);

    /// Separates two lists in the output of `virsh`.
    private static final String SEPARATOR = "/";

    /// The URIs of other hosts that may be tested. Other transports and parameters can name a program, which would run as root.
    private static final Pattern HARMLESS_URI =
            Pattern.compile(
                    "(qemu|xen)(\\+(ssh|tcp|tls))?://(WORD@)?(WORD|\\[[0-9A-Fa-f:]+])(:\\d+)?/system(\\?OPTION(&OPTION)*)?"
                            .replace("WORD", "\\w[\\w.-]*")
                            .replace(
                                    "OPTION",
                                    "((no_verify|no_tty)=[01]|(keyfile|pkipath)=/[\\w./-]+)"));

    final HostSystem host;
    final String uri;
    private final LibvirtGuests guests;
    private final LibvirtRunDirectory runDirectory;
    private final ComparisonCache comparisons = new ComparisonCache();

    LibvirtDriver(HostSystem host, String uri, LibvirtGuests guests) {
        this.host = host;
        this.uri = uri;
        this.guests = guests;
        this.runDirectory = LibvirtRunDirectory.of(host.root(), uri);
    }

    @Override
    public GuestKind kind() {
        return GuestKind.ofLibvirt(uri);
    }

    /// Returns whether libvirt should be queried: the URI is local, and status files show running domains. A needless query
    /// would start libvirt. A remote hypervisor is never queried, because every host would report its domains as its own.
    boolean mayHaveGuests() {
        return isLocal() && runDirectory.mayHaveGuests();
    }

    boolean isLocal() {
        return uri.matches("\\w+(\\+unix)?:///(system)?");
    }

    /// Returns the XML of the guests that run here and are not migrating, by domain name.
    Map<String, Element> settledDomains(Collection<String> names) throws IOException {
        var domains = new HashMap<String, Element>();
        for (RunningDomain it : guests.running(uri, names).running().values())
            if (!it.isInTransit())
                domains.put(
                        it.xml().name(),
                        HostSystem.parseXml(it.xml().text(), "the XML of " + it.xml().name()));
        return domains;
    }

    /// Runs a command of `virsh` that prints XML. libvirt refuses some of them on a read-only connection.
    Element describe(String command) throws IOException {
        return HostSystem.parseXml(
                virsh(List.of("virsh"), command), "the answer of `virsh %s`".formatted(command));
    }

    /// Runs a command of `virsh` that changes nothing.
    String query(String... arguments) throws IOException {
        return virsh(List.of("virsh", "--readonly"), arguments);
    }

    /// Runs a command of `virsh` that changes something.
    void change(String... arguments) throws IOException {
        virsh(List.of("virsh"), arguments);
    }

    private String virsh(List<String> start, String... arguments) throws IOException {
        var command = new ArrayList<>(start);
        command.addAll(List.of("--connect", uri));
        command.addAll(List.of(arguments));
        return host.run("virsh " + arguments[0], LIMIT, command);
    }

    /// Returns whether a guest that reboots is shut off for a moment. QEMU resets it within the same process.
    boolean shutsOffToReboot() {
        return false;
    }

    /// Returns the domain's part in a migration.
    Migration migration(String domain) {
        return Migration.UNKNOWN;
    }

    /// Lists the paused domains first, then the active ones, then all. In another order, a paused domain that ends in between
    /// would seem to run, and one that starts would be missed.
    @Override
    public List<ListedDomain> list(Map<String, String> resources) throws IOException {
        if (!mayHaveGuests()) return List.of();
        var commands = new ArrayList<>(List.of("list --name --state-paused", "list --name"));
        if (shutsOffToReboot()) commands.add("list --name --all");
        List<List<String>> lists = lists(commands);
        var states = new LinkedHashMap<String, State>();
        for (String name : lists.get(1))
            states.put(name, lists.getFirst().contains(name) ? State.PAUSED : State.RUNNING);
        for (String name : lists.getLast()) states.putIfAbsent(name, State.ENDED);
        return states.entrySet().stream()
                .map(it ->
                        new ListedDomain(
                                it.getKey(),
                                it.getValue(),
                                Optional.ofNullable(resources.get(it.getKey())),
                                /* id= */ OptionalInt.empty(),
                                migration(it.getKey())))
                .toList();
    }

    /// Runs the commands in one call of `virsh`, and returns the names that each has listed.
    private List<List<String>> lists(List<String> commands) throws IOException {
        String line = String.join("; echo %s; ".formatted(SEPARATOR), commands);
        Programs.Result answer =
                host.attempt(LIMIT, List.of("virsh", "--readonly", "--connect", uri, line));
        List<List<String>> lists =
                Stream.of(answer.output().split("(?m)^" + SEPARATOR + "$", -1))
                        .map(list -> list.lines().filter(it -> !it.isEmpty()).toList())
                        .toList();
        if (answer.exitCode() != 0
                || lists.size() != commands.size()
                || answer.errors().contains("error:"))
            throw new IOException(
                    "virsh: " + answer.errors().lines().findFirst().orElse("no list"));
        return lists;
    }

    @Override
    public Map<String, List<String>> others(Set<String> known) throws IOException {
        List<String> names =
                runDirectory.domains().stream().filter(it -> !known.contains(it)).toList();
        if (names.isEmpty()) return Map.of();
        LibvirtGuests.Answer answer = guests.running(uri, names);
        var found = new HashMap<String, List<String>>();
        answer.unreadable().keySet().forEach(it -> found.put(it, List.of("unknown")));
        answer.running()
                .forEach((name, it) -> {
                    if (!it.state().startsWith("shut off"))
                        found.put(
                                name,
                                it.xml().uses().stream()
                                        .filter(use -> use.role() != HostUse.Role.BRIDGE)
                                        .map(HostUse::source)
                                        .toList());
                });
        return Collections.unmodifiableMap(found);
    }

    @Override
    public void clearCaches() {
        comparisons.clear();
    }

    @Override
    public Inspection inspect(Map<String, Definition> definitions) throws IOException {
        LibvirtGuests.Answer answer = guests.running(uri, definitions.keySet());
        var inspected = new LinkedHashMap<String, InspectedGuest>();
        for (RunningDomain it : answer.running().values()) {
            if (it.isInTransit()) continue;
            String name = it.xml().name();
            var comparison = comparisons.between(requireNonNull(definitions.get(name)), it.xml());
            inspected.put(
                    name,
                    new InspectedGuest(
                            comparison.images(),
                            comparison.changes(),
                            it.pause(),
                            Optional.of(it.xml())));
        }
        return new Inspection(inspected, answer.unreadable());
    }

    @Override
    public DomainFiles files(String domain) {
        Path data = directory("var/lib/libvirt");
        return new DomainFiles(
                Optional.of(directory("etc/libvirt").resolve(domain + ".xml")),
                data.resolve("save/" + domain + ".save"),
                Optional.of(data.resolve("snapshot/" + domain)));
    }

    /// Returns this hypervisor's directory below one of libvirt's. It has the same name in all of them.
    private Path directory(String parent) {
        return host.root()
                .resolve(parent)
                .resolve(String.valueOf(runDirectory.path().getFileName()));
    }

    @Override
    public Map<String, Path> autostarts() throws IOException {
        var links = new HashMap<String, Path>();
        for (Path link : FileErrors.list(directory("etc/libvirt").resolve("autostart")))
            if (FileErrors.exists(link))
                links.put(String.valueOf(link.getFileName()).replaceFirst("\\.xml$", ""), link);
        return links;
    }

    @Override
    public Optional<String> shutdownService() throws IOException {
        return host.isActive("libvirt-guests") ? Optional.of("libvirt-guests") : Optional.empty();
    }

    @Override
    public List<String> connectionTest(Guest vm, NodeName target) throws IOException {
        String remote = remoteUri(vm.parameters(), target.value());
        if (!HARMLESS_URI.matcher(remote).matches())
            throw new IOException("only plain URIs of qemu or xen, by ssh, tcp or tls, are tried");
        return List.of("virsh", "--readonly", "--connect", remote, "hostname");
    }

    /// Returns the target's URI as the resource agent builds it. A network suffix such as `-mig` follows the short name:
    /// `kvm1.lan` becomes `kvm1-mig.lan`. A user that is not a plain login name is left out.
    private String remoteUri(Map<String, String> parameters, String target) {
        String given = parameters.getOrDefault("remoteuri", "");
        if (!given.isEmpty()) return given.replace("%n", target);
        String transport = parameters.getOrDefault("migration_transport", "");
        String user = parameters.getOrDefault("migration_user", "");
        String shortName = target.replaceFirst("\\..*", "");
        return "%s%s://%s%s/system"
                .formatted(
                        uri.replaceFirst(":.*", ""),
                        transport.isEmpty() ? "" : "+" + transport,
                        user.matches("[a-z][a-z0-9-]*") ? user + "@" : "",
                        shortName
                                + parameters.getOrDefault("migration_network_suffix", "")
                                + target.substring(shortName.length()));
    }

    @Override
    public Optional<String> whyNotRunning(String domain) throws IOException {
        // Other URIs can name a program, which would run as root.
        if (!isLocal()) throw new IOException("its hypervisor is not this host's");
        String state = query("domstate", "--domain", domain).strip();
        if (migration(domain) == Migration.OUTGOING) return Optional.of("it is migrating");
        return state.matches("running|idle") ? Optional.empty() : Optional.of("it is " + state);
    }

    @Override
    public Path path(String source) throws IOException {
        String[] volume = source.split("/", 2);
        return Path.of(
                volume[0].isEmpty() || volume.length < 2
                        ? source
                        : query("vol-path", "--pool", volume[0], "--vol", volume[1]).strip());
    }

    @Override
    public void powerOff(String domain) throws IOException {
        if (!isLocal()) throw new IOException("its hypervisor is not this host's");
        change("destroy", "--domain", domain);
    }
}
