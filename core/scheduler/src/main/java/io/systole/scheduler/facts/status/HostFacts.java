package io.systole.scheduler.facts.status;

import io.systole.cib.status.CleanStop;
import io.systole.cib.status.DefinitionVersion;
import io.systole.cib.status.DiskJob;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.OutdatedDisk;
import io.systole.model.Behavior;
import io.systole.model.ForeignText;
import io.systole.scheduler.facts.hostfact.StartBans;
import io.systole.scheduler.facts.hostfact.UnfitHosts;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.RunningReport;
import io.systole.scheduler.facts.transfer.ShutdownDeadline;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads the [HostFact]s from node attributes, and derives where a VM is reported running, which hosts are unfit for it, and
/// which job it waits for. A fact counts only if its host is online and will not be fenced. It must also concern a libvirt or Xen
/// VM that may run only once.
final class HostFacts {
    private record Report(Node host, HostFact fact) {}

    private final SituationBuilder builder;
    private final Incompatibilities incompatibilities;
    private final Map<String, List<Report>> reports = new HashMap<>();

    private final Map<Primitive, DiskJob> jobs = new HashMap<>();
    private @Nullable Suspicions suspicions;

    HostFacts(SituationBuilder builder) {
        this.builder = builder;
        this.incompatibilities = new Incompatibilities(builder);
    }

    /// Collects the facts of the hosts. Call this when it is known which nodes are lost.
    void read() {
        if (builder.follows(Behavior.AVOID_UNFIT_HOSTS)) incompatibilities.read();
        for (Node host : builder.inventoryBuilder.nodes())
            if (host.isClusterNode() && builder.of(host).isClean())
                for (HostFact fact :
                        host.attribute(HostFact.ATTRIBUTE).map(HostFact::parse).orElse(List.of()))
                    reports.computeIfAbsent(fact.resource(), _ -> new ArrayList<>())
                            .add(new Report(host, fact));
    }

    private static boolean canHaveFacts(Primitive vm) {
        return vm.isUnique() && !vm.isRemoved() && vm.agent().isLibvirtOrXen();
    }

    private List<Report> reportsAbout(Primitive vm) {
        return !reports.isEmpty() && canHaveFacts(vm)
                ? reports.getOrDefault(vm.id(), List.of())
                : List.of();
    }

    /// Returns the valid reports that the VM runs, at most one for each host. Unlike the other facts, these are
    /// returned under the policy `pacemaker`, too.
    List<RunningReport> running(Primitive vm) {
        if (reportsAbout(vm).isEmpty()) return List.of();
        var running = new LinkedHashMap<Node, RunningReport>();
        for (Report report : reportsAbout(vm))
            if (report.fact() instanceof HostFact.Running it
                    && it.isValid(builder.inventoryBuilder.now()))
                running.putIfAbsent(report.host(), new RunningReport(report.host(), it));
        return List.copyOf(running.values());
    }

    /// Records the disk job that keeps the VM from migrating. A job counts only if the VM's only host reports it, and that
    /// host can wait. Call this when it is known where the VM runs.
    void readJob(Primitive vm) {
        var inventory = builder.inventoryBuilder;
        if (!inventory.policy().has(Behavior.AWAIT_DISK_JOBS)) return;
        for (Report report : reportsAbout(vm))
            if (report.fact() instanceof HostFact.Busy it
                    && it.isValid(inventory.now())
                    && builder.of(vm).active.equals(List.of(report.host()))
                    && canWait(report.host())) {
                jobs.put(vm, it.job());
                // Plan again when the report expires. The instant goes to `ruleChanges()`, because
                // in `changes()` it would count as a retry, and commands would wait for it.
                inventory.ruleChanges().at(it.expiry());
            }
    }

    Optional<DiskJob> job(Primitive vm) {
        return Optional.ofNullable(jobs.get(vm));
    }

    /// Returns the hosts that can't run the VM. A host on which the VM runs without a failure is never among them. If the
    /// operator has used `--force`, only the bans on starts remain.
    UnfitHosts unfit(Primitive vm) {
        if (!builder.follows(Behavior.AVOID_UNFIT_HOSTS)) return UnfitHosts.onlyFor(startBans(vm));
        UnfitHosts certain = defective(vm);
        if (!canHaveFacts(vm) || builder.of(vm).active.stream().anyMatch(it -> isForced(vm, it)))
            return certain;
        if (suspicions == null) suspicions = new Suspicions(builder);
        var reported = new LinkedHashMap<Node, HostFact.Unfit>();
        for (Report report : reportsAbout(vm))
            if (report.fact() instanceof HostFact.Unfit it && it.defect().isSuspicion())
                reported.putIfAbsent(report.host(), it);
        return suspicions.addTo(certain, vm, reported);
    }

    private UnfitHosts defective(Primitive vm) {
        StartBans bans = startBans(vm);
        Map<Node, HostFact.Unfit> incompatible =
                canHaveFacts(vm) ? incompatibilities.of(vm) : Map.of();
        if (reportsAbout(vm).isEmpty() && bans.isEmpty() && incompatible.isEmpty())
            return UnfitHosts.NONE;
        var activity = builder.of(vm);
        List<Node> currentHosts = activity.failed ? List.of() : activity.active;
        if (currentHosts.stream().anyMatch(it -> isForced(vm, it))) return UnfitHosts.onlyFor(bans);
        var defects = new LinkedHashMap<Node, List<HostFact.Unfit>>();
        for (Report report : reportsAbout(vm))
            if (report.fact() instanceof HostFact.Unfit it
                    && !it.defect().isSuspicion()
                    && !currentHosts.contains(report.host())
                    && !runsDespite(vm, it, currentHosts))
                defects.computeIfAbsent(report.host(), _ -> new ArrayList<>()).add(it);
        bans.hosts()
                .forEach((host, defect) -> {
                    if (!currentHosts.contains(host))
                        defects.putIfAbsent(host, new ArrayList<>(List.of(defect)));
                });
        // A shutdown waits for a repair or a comparison, but not for another processor.
        boolean isWorthWaiting =
                !defects.isEmpty()
                        || incompatible.values().stream()
                                .anyMatch(it -> it.defect() == HostFact.Defect.NOT_COMPARED)
                        || currentHosts.stream().noneMatch(it -> builder.of(it).shuttingDown);
        incompatible.forEach((host, defect) ->
                defects.computeIfAbsent(host, _ -> new ArrayList<>()).add(defect));
        // Migrations to the unfit hosts are forbidden only if the VM can stay where it is instead.
        return new UnfitHosts(
                defects,
                /* areExcluded= */ !defects.isEmpty()
                        && !currentHosts.isEmpty()
                        && isWorthWaiting
                        && currentHosts.stream().allMatch(this::canWait),
                bans,
                /* abandoned= */ Optional.empty());
    }

    /// Returns where the VM must not start, because its definition is missing or outdated, or its state copy is
    /// unavailable. Single hosts are banned only for a definition that Systole manages. Only such a definition has a
    /// current version, and is repaired without an operator.
    private StartBans startBans(Primitive vm) {
        if (!canHaveFacts(vm)) return StartBans.NONE;
        Map<Node, String> others = otherBans(vm);
        Optional<String> disks = vm.meta(OutdatedDisk.ATTRIBUTE);
        boolean isManaged = vm.meta(DefinitionVersion.ATTRIBUTE).isPresent();
        if (disks.isEmpty() && !isManaged && others.isEmpty()) return StartBans.NONE;
        var hosts = new LinkedHashMap<Node, HostFact.Unfit>();
        if (isManaged) {
            for (Report report : reportsAbout(vm))
                if (report.fact() instanceof HostFact.Unfit it
                        && (it.defect() == HostFact.Defect.DEFINITION_MISSING
                                || it.defect() == HostFact.Defect.STATE_UNAVAILABLE))
                    hosts.put(report.host(), it);
            for (String name :
                    vm.meta(DefinitionVersion.OUTDATED_HOSTS)
                            .map(it -> List.of(it.split(" ")))
                            .orElse(List.of()))
                for (Node host : builder.inventoryBuilder.nodes())
                    if (host.name().isSame(name))
                        hosts.putIfAbsent(
                                host,
                                new HostFact.Unfit(
                                        vm.id(), HostFact.Defect.DEFINITION_OUTDATED, ""));
        }
        List<OutdatedDisk> outdated = disks.map(OutdatedDisk::parse).orElse(List.of());
        return new StartBans(mayBeWithdrawn(vm, outdated) ? List.of() : outdated, hosts, others);
    }

    /// Whether the disks are only the destinations of jobs that a [CleanStop] has just ended. The start is then planned, and waits.
    private boolean mayBeWithdrawn(Primitive vm, List<OutdatedDisk> disks) {
        if (disks.isEmpty()
                || disks.stream().anyMatch(OutdatedDisk::isCertain)
                || !builder.of(vm).active.isEmpty()) return false;
        var inventory = builder.inventoryBuilder;
        Optional<CleanStop> stop =
                CleanStop.of(
                        new OperationHistories(inventory.cib().status()), vm.id(), inventory.now());
        stop.ifPresent(it -> inventory.changes().at(it.end().plus(CleanStop.GRACE).plusSeconds(1)));
        return stop.isPresent();
    }

    /// Bans the hosts on which a start would find old disks, or would make a second guest.
    private Map<Node, String> otherBans(Primitive vm) {
        var bans = new LinkedHashMap<Node, String>();
        Optional<String> diskHost = diskHost(vm);
        if (diskHost.isPresent())
            for (Node host : builder.inventoryBuilder.nodes())
                if (!host.name().isSame(diskHost.get()))
                    bans.put(
                            host,
                            "only %s has its current disks, which only a live migration copies"
                                    .formatted(ForeignText.name(diskHost.get())));
        // With that behavior such a VM counts as running.
        if (!builder.follows(Behavior.RESPECT_STRAY_GUESTS))
            for (RunningReport report : running(vm)) {
                builder.inventoryBuilder.ruleChanges().at(report.fact().expiry());
                for (Node host : builder.inventoryBuilder.nodes())
                    if (host != report.host() || report.fact().isHidden())
                        bans.put(host, "its guest still runs on " + report.host());
            }
        return bans;
    }

    /// Returns the last host of a VM whose migrations copy its disks. The note outlasts the fencing of that host.
    private Optional<String> diskHost(Primitive vm) {
        Optional<String> noted = vm.meta(StartBans.DISK_HOST);
        if ((noted.isEmpty() && !builder.follows(Behavior.AVOID_UNFIT_HOSTS))
                || !StartBans.copiesDisks(
                        builder.inventoryBuilder.parameters(vm, Optional.empty())))
            return Optional.empty();
        List<Node> active = builder.of(vm).active;
        return active.size() == 1 && !builder.of(vm).failed
                ? Optional.of(active.getFirst().name().value())
                : noted.or(() -> active.stream().findFirst().map(it -> it.name().value()));
    }

    /// Whether the operator has overridden the defects with `--force`, which lists the VM in an attribute of its host.
    private static boolean isForced(Primitive vm, Node home) {
        return UnfitHosts.forcedOn(home).contains(vm.id());
    }

    /// Whether the defect has proved harmless: the host on which the VM runs reports the same defect.
    private boolean runsDespite(Primitive vm, HostFact.Unfit lacking, List<Node> currentHosts) {
        return lacking.defect().mayBeHarmless()
                && currentHosts.stream()
                        .anyMatch(home -> reportsAbout(vm).contains(new Report(home, lacking)));
    }

    /// Whether this host has time to keep a VM because of a host fact. It has none while it is evacuated before fencing, or after
    /// its shutdown deadline. A fact must never lead to fencing, or to a stop for a shutdown.
    /// If a shutdown deadline is ahead, this also asks for a new plan just after it.
    boolean canWait(Node host) {
        var condition = builder.of(host);
        if (condition.isBeingEvacuated()) return false;
        if (!condition.shuttingDown) return true;
        Instant deadline = ShutdownDeadline.of(host, builder.inventoryBuilder.options()).at();
        if (builder.inventoryBuilder.now().isAfter(deadline)) return false;
        builder.inventoryBuilder.changes().at(deadline.plusSeconds(1));
        return true;
    }
}
