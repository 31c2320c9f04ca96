package io.systole.random.definition;

import io.systole.cib.status.DefinitionVersion;
import io.systole.cib.status.OutdatedDisk;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DefinitionCopy;
import io.systole.control.guest.definition.DomainComparison;
import io.systole.control.guest.definition.DomainHosts;
import io.systole.control.guest.definition.DomainHosts.Call;
import io.systole.control.guest.definition.DomainHosts.Reply;
import io.systole.control.guest.definition.NewerImages;
import io.systole.control.guest.facts.CopyReport;
import io.systole.control.guest.facts.GuestReport;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.replication.CopyExchange;
import io.systole.control.guest.replication.DefinitionHelper;
import io.systole.model.NodeName;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The root helper of one simulated host, with its ssh to the others. It compares running guests with their definitions,
/// and runs the real [CopyExchange], which keeps the hosts' copies of the definitions current. Its accesses go through
/// [HostSteps], so that faults can be injected: `take` makes one access, which a fault may fail or delay. `run` starts a
/// subtask, and returns early if a delay puts that to sleep. A fault in a subtask may also switch the host off, so
/// `checkAlive` follows, which then ends the calling task.
final class SimulatedHelper implements DefinitionHelper, DomainHosts, CopyExchange.ThisHost {
    /// How long a guest that has ended is remembered.
    private static final Duration REMEMBERED_FOR = Duration.ofSeconds(30);

    /// The last inspection of a guest: its running domain, this host's copy of its definition, and the resulting report.
    private record Seen(
            Definition guest,
            DefinitionCopy copy,
            Definition defined,
            GuestReport report,
            Instant at) {}

    private final SimulatedCluster cluster;
    private final SimulatedDefinitions definitions;
    private final NodeName host;
    private final HostSteps steps;
    private final int generation;
    private final CopyExchange exchange;
    private final Map<String, Seen> seen = new HashMap<>();

    SimulatedHelper(
            SimulatedCluster cluster,
            SimulatedDefinitions definitions,
            NodeName host,
            HostSteps steps) {
        this.cluster = cluster;
        this.definitions = definitions;
        this.host = host;
        this.steps = steps;
        generation = steps.generation();
        exchange =
                new CopyExchange(
                        host,
                        cluster.hosts().stream().map(SimulatedHost::name).toList(),
                        this,
                        this);
    }

    /// Returns the VM as the helper's classes need it.
    private static Guest guest(String vm) {
        return new Guest(vm, Map.of("config", SimulatedCopies.path(vm)));
    }

    @Override
    public String unit() {
        return "the simulated helper";
    }

    @Override
    public Inspection inspect(List<String> vms) throws IOException {
        return steps.take(
                StepFault.Step.INSPECT,
                () -> {
                    var reports = new ArrayList<GuestReport>();
                    for (String vm : vms)
                        if (cluster.running().runs(vm, host))
                            definitions
                                    .host(host)
                                    .copies()
                                    .of(vm)
                                    .ifPresent(it -> reports.add(inspect(vm, it)));
                    return new Inspection(reports, /* findings= */ List.of());
                });
    }

    /// Inspects one guest, and saves its TPM state if that has changed. The last report is reused if nothing has changed.
    private GuestReport inspect(String vm, DefinitionCopy copy) {
        SimulatedGuest guest = definitions.guest(vm);
        Seen last = seen.get(vm);
        GuestReport report =
                last != null && last.guest.equals(guest.live()) && last.copy.equals(copy)
                        ? last.report
                        : report(vm, copy, guest.live());
        Definition defined =
                last != null && last.copy.equals(copy)
                        ? last.defined
                        : SimulatedGuest.parse(copy.text());
        seen.put(vm, new Seen(guest.live(), copy, defined, report, cluster.now()));
        if (guest.hasUnsavedState(defined)) steps.run(() -> saveState(vm, defined));
        steps.checkAlive(generation);
        return report;
    }

    private static GuestReport report(String vm, DefinitionCopy copy, Definition guest) {
        Definition defined = SimulatedGuest.parse(copy.text());
        return new GuestReport(
                vm,
                copy.digest(),
                /* isByHand= */ copy.version().isEmpty(),
                DomainComparison.images(defined),
                DomainComparison.withMirrors(defined, guest));
    }

    /// Saves the state if the guest still runs here. The 0 is there only because a step must have a result.
    private void saveState(String vm, Definition defined) {
        try {
            steps.take(
                    StepFault.Step.SAVE_STATE,
                    () ->
                            cluster.running().runs(vm, host)
                                    ? definitions.guest(vm).saveState(defined)
                                    : 0);
        } catch (IOException unsaved) {
            // The next inspection tries again.
        }
    }

    @Override
    public Copies compare(Map<String, DefinitionVersion> versions) throws IOException {
        return steps.take(
                StepFault.Step.COMPARE,
                () -> {
                    var reports = new ArrayList<CopyReport>();
                    for (var it : versions.entrySet())
                        reports.add(exchange.report(guest(it.getKey()), it.getValue()));
                    return new Copies(reports, /* errors= */ List.of());
                });
    }

    @Override
    public Copies fetch(Map<String, DefinitionVersion> versions, List<NodeName> sources)
            throws IOException {
        var wanted = new LinkedHashMap<Guest, DefinitionVersion>();
        versions.forEach((vm, version) -> wanted.put(guest(vm), version));
        List<String> errors = exchange.fetch(wanted, sources);
        return new Copies(compare(versions).reports(), errors);
    }

    @Override
    public List<OutdatedDisk> compareImages(
            String vm, DefinitionVersion current, List<NodeName> witnesses) throws IOException {
        return exchange.compareImages(guest(vm), current, witnesses);
    }

    @Override
    public NewerDisks findNewerImages(List<String> vms) throws IOException {
        return steps.take(
                StepFault.Step.INSPECT,
                () -> {
                    var disks = new LinkedHashMap<String, List<OutdatedDisk>>();
                    for (String vm : vms) {
                        Optional<DefinitionCopy> copy = copy(guest(vm));
                        disks.put(
                                vm,
                                copy.isEmpty()
                                        ? List.of()
                                        : new NewerImages(definitions.guest(vm), List.of())
                                                .of(SimulatedGuest.parse(copy.get().text())));
                    }
                    return new NewerDisks(disks, /* errors= */ List.of());
                });
    }

    @Override
    public NewVersion follow(
            String vm, DefinitionVersion current, List<String> devices, List<NodeName> peers)
            throws IOException {
        Seen last = seen.get(vm);
        if (last == null || last.at.plus(REMEMBERED_FOR).isBefore(cluster.now()))
            throw new IOException("the guest has not been seen here lately");
        return exchange.follow(guest(vm), current, last.guest, devices, peers);
    }

    @Override
    public Optional<DefinitionCopy> copy(Guest vm) {
        return definitions.host(host).copies().of(vm.resource());
    }

    @Override
    public boolean isShared(Guest vm) {
        return false;
    }

    @Override
    public List<NodeName> inParallel(
            List<NodeName> hosts, Duration timeout, Predicate<NodeName> action) {
        var results = new LinkedHashMap<NodeName, Boolean>();
        for (NodeName it : hosts) steps.run(() -> results.put(it, action.test(it)));
        steps.checkAlive(generation);
        // An action that has no result yet is sleeping in an injected delay.
        if (results.size() < hosts.size()) steps.sleep(timeout);
        return hosts.stream().filter(it -> results.getOrDefault(it, false)).toList();
    }

    @Override
    public boolean isAllowed() {
        return true;
    }

    @Override
    public List<Reply> execute(NodeName target, List<Call> calls) {
        var replies = new ArrayList<Reply>();
        for (Call call : calls)
            try {
                replies.add(definitions.host(target).libvirt().answer(call, steps));
            } catch (IOException failure) {
                replies.add(new Reply(Outcome.FAILED, String.valueOf(failure.getMessage())));
            }
        return replies;
    }
}
