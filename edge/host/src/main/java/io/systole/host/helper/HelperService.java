package io.systole.host.helper;

import static java.util.stream.Collectors.joining;

import io.systole.cib.status.DefinitionVersion;
import io.systole.control.definition.Definition;
import io.systole.control.definition.DomainHosts;
import io.systole.control.migration.Hypervisor.Guest;
import io.systole.control.migration.PrecheckFormat;
import io.systole.host.files.FileErrors;
import io.systole.host.files.MountGuard;
import io.systole.host.protocol.RootHelper;
import io.systole.host.ssh.SshHosts;
import io.systole.host.state.LibvirtHook;
import io.systole.host.state.StateKeeper;
import io.systole.control.replication.CopyExchange;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The root helper's request handler, which does for `systoled` what needs root. A request is one line of words; the last line of
/// the reply is `ok`, or the error. Thread-safe.
///
/// | request | what it does |
/// |---|---|
/// | `check TOKEN VM..` | checks the definitions, and installs or removes libvirt's hook. A `+` precedes a VM that runs here |
/// | `guests TOKEN VM..` | compares the guests with their definitions, and saves their state files |
/// | `copies TOKEN VM:NUMBER:DIGEST..` | compares this host's copies with these versions |
/// | `fetch TOKEN HOST,.. VM:NUMBER:DIGEST..` | like `copies`, but first fetches the versions from the hosts |
/// | `follow TOKEN HOST,.. VM:NUMBER:DIGEST DEVICE..` | writes a version with the guest's images, here and on the given hosts |
/// | `connect VM HOST..` | tries the connections over which the agent would migrate the VM |
/// | `pause VM MILLISECONDS` | lets the VM's outgoing migration end with a pause of this length |
/// | `abort VM` | aborts the VM's outgoing migration |
///
/// The `TOKEN` is a [ConfigurationToken], a hash that shows whether the helper's cached configuration is current.
public final class HelperService implements RootHelper {
    /// How long a request without a token may use the cached configuration after a request with a token has confirmed it.
    private static final Duration RECENT = Duration.ofSeconds(5);

    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

    private final Programs programs;
    private final Path root;
    private final Function<NodeName, DomainHosts> hosts;
    private final MigrationAccess migrations;
    private final MountGuard mounts;
    private final LocalDefinitions definitions;
    private final StateKeeper keeper;
    private final LibvirtHook hook;
    private final LibvirtGuests guests;
    private final GuestInspector inspector;

    /// The verbs in progress. Each runs only once at a time, so that threads don't pile up on a hung mount.
    private final Set<String> busy = ConcurrentHashMap.newKeySet();

    private @Nullable ConfiguredVms configured;
    private String token = "";
    private Instant confirmed = Instant.EPOCH;

    /// @param root   the directory that holds `run`, `sys` and the other system directories
    /// @param script the path of `migration-helper`, beside which is `libvirt-hook`
    /// @param hosts  given this host's name, returns its access to all hosts
    public HelperService(
            Programs programs, Path root, Path script, Function<NodeName, DomainHosts> hosts) {
        this.programs = programs;
        this.root = root;
        this.hosts = hosts;
        this.migrations = new MigrationAccess(programs, script);
        this.guests = new LibvirtGuests(programs, root);
        this.mounts = new MountGuard(root);
        this.definitions = new LocalDefinitions(mounts);
        this.keeper = new StateKeeper(root, mounts);
        this.hook = new LibvirtHook(programs, root, script.resolveSibling("libvirt-hook"));
        this.inspector =
                new GuestInspector(definitions, guests, new StateSaver(keeper, guests), root);
    }

    public static HelperService ofThisHost(Path installation) {
        return new HelperService(
                Programs.ofThisHost(),
                Path.of("/"),
                installation.resolve("migration-helper"),
                here -> SshHosts.from(Optional.of(here)));
    }

    @Override
    public String ask(String request) {
        var words = new ArrayDeque<>(List.of(request.strip().split(" +")));
        String verb = words.remove();
        try {
            List<String> lines =
                    switch (verb) {
                        case "check", "guests", "copies", "fetch", "follow" ->
                                aboutFiles(verb, words);
                        case "connect", "pause", "abort" -> aboutMigration(verb, words);
                        default ->
                                throw new IOException(
                                        "'%s' is not a request of the root helper".formatted(verb));
                    };
            return lines.stream()
                            .map(it -> CONTROL.matcher(it).replaceAll(" ") + "\n")
                            .collect(joining())
                    + "ok";
        } catch (IOException | UncheckedIOException | ToolException failure) {
            return FileErrors.describe(failure);
        } catch (NoSuchElementException incomplete) {
            return "the request '%s' is incomplete".formatted(verb);
        }
    }

    private synchronized ConfiguredVms cluster(Optional<String> current) throws ToolException {
        Instant now = Instant.now();
        boolean isValid =
                current.map(token::equals)
                        .orElseGet(
                                () -> Duration.between(confirmed, now).abs().compareTo(RECENT) < 0);
        if (configured == null || !isValid) {
            var tools = new PacemakerTools(programs);
            configured =
                    new ConfiguredVms(
                            tools.withoutStatus(),
                            configured == null ? new NodeName(tools.thisNode()) : configured.host,
                            now);
            token = current.orElse("");
        }
        if (current.isPresent()) confirmed = now;
        return configured;
    }

    private List<String> aboutFiles(String verb, Deque<String> words)
            throws IOException, ToolException {
        ConfiguredVms cluster = cluster(Optional.of(words.remove()));
        if (!busy.add(verb))
            throw new IOException("an earlier request has not ended; a mount may hang");
        try {
            return switch (verb) {
                case "check" -> check(cluster, words);
                case "guests" ->
                        inspector.inspect(
                                words.stream().flatMap(it -> cluster.find(it).stream()).toList());
                default -> exchange(verb, cluster, words);
            };
        } finally {
            busy.remove(verb);
        }
    }

    private List<String> check(ConfiguredVms cluster, Collection<String> words) throws IOException {
        Set<String> running =
                words.stream()
                        .filter(it -> it.startsWith("+"))
                        .map(it -> it.substring(1))
                        .collect(Collectors.toSet());
        List<Guest> vms =
                words.stream().flatMap(it -> cluster.find(it.replace("+", "")).stream()).toList();
        updateHook(cluster);
        return new HostPrechecker(
                        cluster, definitions, guests, new LocalFiles(root, mounts), keeper, hook)
                .check(vms, running, programs).stream().map(PrecheckFormat::format).toList();
    }

    private void updateHook(ConfiguredVms cluster) throws IOException {
        new HookDemand(hook, definitions, root).update(cluster);
    }

    private List<String> exchange(String verb, ConfiguredVms cluster, Deque<String> words)
            throws IOException {
        var exchange =
                new CopyExchange(cluster.host, cluster.hosts, hosts.apply(cluster.host), new LocalCopies(definitions, cluster.storage.on(new LocalFiles(root, mounts)::locate)));
        List<NodeName> others =
                verb.equals("copies")
                        ? List.of()
                        : nodes(cluster, List.of(words.remove().split(",")));
        if (verb.equals("follow"))
            return follow(
                    exchange,
                    versions(cluster, List.of(words.remove())),
                    List.copyOf(words),
                    others);
        Map<Guest, DefinitionVersion> versions = versions(cluster, words);
        var lines = new ArrayList<String>();
        exchange.fetch(verb.equals("fetch") ? versions : Map.of(), others)
                .forEach(it -> lines.add("* " + it));
        // A VM may start here as soon as its definition is reported as current.
        if (verb.equals("fetch")) updateHook(cluster);
        for (var it : versions.entrySet())
            try {
                lines.add(exchange.report(it.getKey(), it.getValue()).format());
            } catch (IOException unreadable) {
                lines.add("* " + FileErrors.describe(unreadable));
            }
        return lines;
    }

    /// @return the version, then the hosts that lack it
    private List<String> follow(
            CopyExchange exchange,
            Map<Guest, DefinitionVersion> current,
            List<String> devices,
            List<NodeName> others)
            throws IOException {
        var vm = current.entrySet().iterator().next();
        Definition guest =
                guests.last(domain(vm.getKey()))
                        .orElseThrow(
                                () -> new IOException("the guest has not been seen here lately"))
                        .xml();
        var written = exchange.follow(vm.getKey(), vm.getValue(), guest, devices, others);
        return Stream.concat(
                        Stream.of(written.version().format()),
                        written.lacking().stream().map(NodeName::value))
                .toList();
    }

    private static Map<Guest, DefinitionVersion> versions(
            ConfiguredVms cluster, Collection<String> words) {
        var versions = new LinkedHashMap<Guest, DefinitionVersion>();
        for (String word : words) {
            String[] parts = (word.replace(':', ' ') + " ").split(" ", 2);
            cluster.find(parts[0])
                    .ifPresent(vm ->
                            DefinitionVersion.parse(parts[1].strip())
                                    .ifPresent(it -> versions.put(vm, it)));
        }
        return versions;
    }

    private static List<NodeName> nodes(ConfiguredVms cluster, Collection<String> names)
            throws IOException {
        var nodes = new ArrayList<NodeName>();
        for (String name : names) nodes.add(cluster.node(name));
        return nodes;
    }

    private String domain(Guest vm) throws IOException {
        return LocalDefinitions.domain(
                vm,
                definitions
                        .of(vm)
                        .orElseThrow(() ->
                                new IOException(
                                        "the definition of %s is missing"
                                                .formatted(vm.resource()))));
    }

    private List<String> aboutMigration(String verb, Deque<String> words)
            throws IOException, ToolException {
        ConfiguredVms cluster = cluster(Optional.empty());
        Guest vm = cluster.vm(words.remove());
        if (verb.equals("connect")) return migrations.connect(vm, nodes(cluster, words));
        String pause = String.join(" ", words);
        if (verb.equals("pause") && !pause.matches("\\d{1,9}"))
            throw new IOException("'%s' is not a number of milliseconds".formatted(pause));
        migrations.steer(
                vm, domain(vm), verb.equals("pause") ? List.of(verb, pause) : List.of(verb));
        return List.of();
    }
}
