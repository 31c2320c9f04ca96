package io.systole.host.helper;

import static java.util.stream.Collectors.joining;

import io.systole.cib.status.ClusterShutdown;
import io.systole.cib.status.DrbdReport;
import io.systole.cib.status.ForeignGuest;
import io.systole.control.guest.definition.DomainHosts;
import io.systole.control.guest.migration.Hypervisor;
import io.systole.control.guest.migration.PrecheckFormat;
import io.systole.host.driver.DrbdReader;
import io.systole.host.driver.GuestDrivers;
import io.systole.host.driver.LibvirtGuests;
import io.systole.host.driver.LocalDefinitions;
import io.systole.host.driver.LocalVm;
import io.systole.host.files.DiskProbe;
import io.systole.host.files.FileErrors;
import io.systole.host.files.MountGuard;
import io.systole.host.protocol.HelperRequest;
import io.systole.host.protocol.HelperRequest.Abort;
import io.systole.host.protocol.HelperRequest.AboutFiles;
import io.systole.host.protocol.HelperRequest.AllowPause;
import io.systole.host.protocol.HelperRequest.Check;
import io.systole.host.protocol.HelperRequest.Connect;
import io.systole.host.protocol.HelperRequest.Copies;
import io.systole.host.protocol.HelperRequest.Domains;
import io.systole.host.protocol.HelperRequest.Fetch;
import io.systole.host.protocol.HelperRequest.Follow;
import io.systole.host.protocol.HelperRequest.Guests;
import io.systole.host.protocol.HelperRequest.Images;
import io.systole.host.protocol.HelperRequest.LastPause;
import io.systole.host.protocol.HelperRequest.Load;
import io.systole.host.protocol.HelperRequest.Progress;
import io.systole.host.protocol.HelperRequest.RemoveLeftover;
import io.systole.host.protocol.HelperRequest.WithToken;
import io.systole.host.protocol.HostCapabilities;
import io.systole.host.protocol.JobFormat;
import io.systole.host.protocol.ListedDomain;
import io.systole.host.protocol.RootHelper;
import io.systole.host.ssh.SshHosts;
import io.systole.host.state.HookTrial;
import io.systole.host.state.LibvirtHook;
import io.systole.host.state.StateKeeper;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.HostSlowness;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The root helper's request handler, which carries out each [HelperRequest] of `systoled`. Thread-safe.
///
/// The helper reads the cluster's configuration itself, and caches it. Some requests carry a *token*, a hash of the
/// configuration as `systoled` sees it. If the token differs from the last one, the helper reads the configuration again.
public final class HelperService implements RootHelper {
    /// How long a request without a token may use the cached configuration after a request with a token has confirmed it.
    private static final Duration RECENT = Duration.ofSeconds(5);

    /// Control characters are replaced in an answer, so that no text can break its division into lines.
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

    private final Programs programs;
    private final Path root;
    private final MountGuard mounts;
    private final LocalDefinitions definitions;
    private final LibvirtGuests guests;
    private final GuestDrivers drivers;
    private final StateKeeper keeper;
    private final LibvirtHook hook;
    private final HookDemand hookDemand;
    private final GuestInspector inspector;
    private final CopyRequests copies;
    private final ServiceRequests services;
    private final NetworkRequests networks;
    private final DrbdReader drbd;

    /// The classes of the [AboutFiles] requests that are in progress.
    private final Set<Class<?>> runningFileRequests = ConcurrentHashMap.newKeySet();

    /// The cached configuration. `token` is the hash that `systoled` gave for it, and `confirmed` is when a request last
    /// brought a token.
    private @Nullable ConfiguredVms configured;

    private String token = "";
    private Instant confirmed = Instant.EPOCH;

    /// @param root         the directory that holds `run`, `sys` and the other system directories
    /// @param installation the directory of `libvirt-hook`
    /// @param hosts        given this host's name, returns its access to all hosts
    public HelperService(
            Programs programs,
            Path root,
            Path installation,
            Function<NodeName, DomainHosts> hosts) {
        this.programs = programs;
        this.root = root;
        this.mounts = new MountGuard(root);
        this.definitions = new LocalDefinitions(mounts);
        this.guests = new LibvirtGuests(programs, root);
        this.drivers =
                new GuestDrivers(programs, root, definitions, guests, InstantSource.system());
        this.keeper = new StateKeeper(root, mounts);
        this.hook = new LibvirtHook(programs, root, installation.resolve("libvirt-hook"));
        this.hookDemand = new HookDemand(hook, definitions, root);
        this.inspector = new GuestInspector(drivers, definitions, new StateSaver(keeper, guests));
        this.networks = new NetworkRequests(programs, root, definitions);
        this.drbd = new DrbdReader(programs, root);
        this.services = new ServiceRequests(programs, root, new DiskProbe(mounts));
        this.copies =
                new CopyRequests(definitions, drivers, guests, hookDemand, hosts, root, mounts);
    }

    public static HelperService ofThisHost(Path installation) {
        return new HelperService(
                Programs.ofThisHost(),
                Path.of("/"),
                installation,
                here -> SshHosts.from(Optional.of(here)));
    }

    /// Answers one request line. The last line of the answer is `ok`, or else the error.
    @Override
    public String ask(String line) {
        try {
            return answerOnceAtATime(HelperRequest.parse(line)).stream()
                            .map(it -> CONTROL.matcher(it).replaceAll(" ") + "\n")
                            .collect(joining())
                    + "ok";
        } catch (IOException | UncheckedIOException | ToolException failure) {
            return FileErrors.describe(failure);
        }
    }

    /// Answers a request. A request about files is refused while another of its kind runs, so that threads don't pile up on
    /// a hung mount.
    private List<String> answerOnceAtATime(HelperRequest request)
            throws IOException, ToolException {
        ConfiguredVms cluster =
                refreshConfiguration(
                        request instanceof WithToken it
                                ? Optional.of(it.token())
                                : Optional.empty());
        if (request instanceof AboutFiles && !runningFileRequests.add(request.getClass()))
            throw new IOException(
                    HostSlowness.now()
                            .explain("an earlier request has not ended", "a mount may hang"));
        try {
            return answer(request, cluster);
        } finally {
            runningFileRequests.remove(request.getClass());
        }
    }

    private List<String> answer(HelperRequest request, ConfiguredVms cluster)
            throws IOException, ToolException {
        return switch (request) {
            case Check it -> check(it, cluster);
            case Guests it -> inspector.inspect(cluster.find(it.vms()));
            case HelperRequest.Networks it -> networks.probe(it, cluster);
            case HelperRequest.Drbd it -> List.of(DrbdReport.format(drbd.read(it.isFresh())));
            case HelperRequest.Foreign _ -> List.of(ForeignGuest.format(foreignGuests(cluster)));
            case HelperRequest.Newer it ->
                    new ImageRequests(drivers, mounts, cluster).findNewer(it.vms());
            case Copies it -> copies.compare(it, cluster);
            case Fetch it -> copies.fetch(it, cluster);
            case Images it -> copies.compareImages(it, cluster);
            case Follow it -> copies.follow(it, cluster);
            case HelperRequest.AgentCheck it ->
                    List.of(services.checkByAgent(vm(it.vm(), cluster), cluster).format());
            case HelperRequest.Examine it ->
                    List.of(services.examine(vm(it.vm(), cluster)).format());
            case HelperRequest.EndGuest it ->
                    List.of(
                            Boolean.toString(
                                    drivers.endStoppingGuest(
                                            vm(it.vm(), cluster), it.diskRequests())));
            case HelperRequest.WatchReboots it -> {
                // Without a definition the driver is a guess, and `virsh` could start libvirt on a
                // host of `xl`.
                for (LocalVm vm : cluster.find(it.vms()).stream().map(drivers::find).toList())
                    if (vm.definition().isPresent()) vm.driver().watchReboots();
                yield List.of();
            }
            case Domains _ ->
                    drivers.list(cluster.all()).stream().map(ListedDomain::format).toList();
            case HelperRequest.Capabilities it ->
                    drivers.capabilities(cluster.all(), it.isFresh())
                            .map(HostCapabilities::format)
                            .orElse(List.of());
            case Load _ -> drivers.load(cluster.all()).format();
            case Connect it ->
                    new ConnectionTester(programs, vm(it.vm(), cluster))
                            .test(cluster.nodes(it.hosts()));
            case Progress it -> {
                LocalVm vm = vm(it.vm(), cluster);
                yield List.of(JobFormat.format(vm.driver().job(vm.domain())));
            }
            case LastPause it -> {
                LocalVm vm = vm(it.vm(), cluster);
                yield vm
                        .driver()
                        .lastPause(vm.domain())
                        .map(pause -> Long.toString(pause.toMillis()))
                        .stream()
                        .toList();
            }
            case AllowPause it -> {
                LocalVm vm = vm(it.vm(), cluster);
                vm.driver().allowPause(vm.domain(), it.pause());
                yield List.of();
            }
            case Abort it -> {
                LocalVm vm = vm(it.vm(), cluster);
                vm.driver().abort(vm.resource(), vm.domain());
                yield List.of();
            }
            case HelperRequest.PowerOff _ -> {
                powerOff();
                yield List.of();
            }
            case RemoveLeftover it -> {
                drivers.removeLeftover(it.id(), it.name());
                yield List.of();
            }
        };
    }

    private List<ForeignGuest> foreignGuests(ConfiguredVms cluster) throws IOException {
        var guests = drivers.others(cluster.withClones());
        guests.remove(HookTrial.NAME);
        if (guests.isEmpty()) return List.of();
        var storage = cluster.storage.on(new LocalFiles(root, mounts)::locate);
        var found = new ArrayList<ForeignGuest>();
        guests.forEach(
                (name, sources) -> found.add(new ForeignGuest(name, storage.resources(sources))));
        return List.copyOf(found);
    }

    private void powerOff() throws IOException, ToolException {
        var tools = new PacemakerTools(programs);
        if (ClusterShutdown.in(tools.document(), Instant.now())
                .filter(it -> it.isInForce() && it.powersOff())
                .isEmpty()) throw new IOException("no shutdown with --poweroff is in force");
        tools.powerOff();
    }

    /// Finds a VM's driver and domain. It fails without the VM's definition, because the domain name would then be a guess.
    private LocalVm vm(String resource, ConfiguredVms cluster) throws IOException {
        Hypervisor.Guest guest = cluster.vm(resource);
        Optional<LocalDefinitions.Entry> copy = definitions.recent(guest);
        if (copy.isEmpty())
            throw new IOException("the definition of %s is missing".formatted(resource));
        return drivers.find(guest, copy);
    }

    /// Returns the cluster's configuration, and reads it again if the cached one may be outdated.
    ///
    /// @param requestToken empty if the request has no token; then the cache is valid for the time [#RECENT]
    private synchronized ConfiguredVms refreshConfiguration(Optional<String> requestToken)
            throws ToolException {
        Instant now = Instant.now();
        boolean isCacheValid =
                requestToken
                        .map(token::equals)
                        .orElseGet(
                                () -> Duration.between(confirmed, now).abs().compareTo(RECENT) < 0);
        if (configured == null || !isCacheValid) {
            var tools = new PacemakerTools(programs);
            ConfiguredVms former = configured;
            configured =
                    new ConfiguredVms(
                            tools.withoutStatus(),
                            configured == null ? new NodeName(tools.thisNode()) : configured.host,
                            now);
            token = requestToken.orElse("");
            if (former != null && !former.all().equals(configured.all()))
                forgetRemovedVms(former, configured);
        }
        if (requestToken.isPresent()) confirmed = now;
        return configured;
    }

    private void forgetRemovedVms(ConfiguredVms former, ConfiguredVms present) {
        definitions.retain(
                present.all().stream().map(ConfiguredVms::file).collect(Collectors.toSet()));
        drivers.clearCaches();
        inspector.clearCache();
        try {
            // The script `check-guest` keeps two files for each VM.
            for (Hypervisor.Guest vm : former.all())
                if (present.find(vm.resource()).isEmpty())
                    for (String prefix : List.of("systole-domain-", "systole-check-"))
                        Files.deleteIfExists(
                                root.resolve("run/resource-agents", prefix + vm.resource()));
            keeper.deleteUnusedLocks();
        } catch (IOException harmless) {
            // These small files then stay until the host reboots.
        }
    }

    /// Runs the prechecks. First it installs or removes libvirt's hook, depending on whether a VM needs it.
    private List<String> check(Check request, ConfiguredVms cluster) throws IOException {
        hookDemand.update(cluster);
        return new HostPrechecker(
                        cluster,
                        drivers,
                        definitions,
                        guests,
                        new LocalFiles(root, mounts),
                        keeper,
                        hook)
                .check(cluster.find(request.vms()), request.running()).stream()
                        .map(PrecheckFormat::format)
                        .toList();
    }
}
