package io.systole.control.guest.migration;

import io.systole.cib.Cib;
import io.systole.cib.config.ResourceDefinition;
import io.systole.cib.config.ResourceDefinition.GroupDefinition;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.cluster.edit.DependencyGraph;
import io.systole.control.cluster.report.Autostart;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.report.MigrationProblem.Kind;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.cluster.report.MissedPrecheck.Reason;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.scheduler.placement.observe.PrimitiveState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides which VMs a host prechecks for migrations, and derives the problems from the results of all hosts.
public final class PrecheckPolicy {
    private PrecheckPolicy() {}

    /// Returns the libvirt and Xen VMs that are not cloned. They are recognized by their agent, because other agents have a
    /// parameter `config`, too.
    public static Set<String> vms(Cib cib) {
        return cib.configuration().resources().stream()
                .flatMap(PrecheckPolicy::unclonedPrimitives)
                .filter(it -> it.agent().isLibvirtOrXen())
                .map(PrimitiveDefinition::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<PrimitiveDefinition> unclonedPrimitives(ResourceDefinition resource) {
        return switch (resource) {
            case PrimitiveDefinition primitive -> Stream.of(primitive);
            case GroupDefinition group ->
                    group.members().stream().flatMap(PrecheckPolicy::unclonedPrimitives);
            case ResourceDefinition.CloneDefinition _, ResourceDefinition.BundleDefinition _ ->
                    Stream.empty();
        };
    }

    /// Returns the VMs that name a definition file, wherever they run, with their parameters as evaluated for the host.
    public static List<Hypervisor.Guest> defined(Snapshot cluster, NodeName host) {
        return guests(cluster, host, _ -> true);
    }

    /// Returns those of the [#defined] VMs that run on any host, and may migrate live.
    public static List<Hypervisor.Guest> guests(Snapshot cluster, NodeName host) {
        return guests(cluster, host, it -> it.migratable() && !it.nodes().isEmpty());
    }

    private static List<Hypervisor.Guest> guests(
            Snapshot cluster, NodeName host, Predicate<PrimitiveState> which) {
        Observation observed = cluster.observe();
        Set<String> vms = vms(cluster.cib());
        return observed.primitives().stream()
                .filter(it -> vms.contains(it.id()) && which.test(it))
                .map(it -> new Hypervisor.Guest(it.id(), observed.parameters(it.id(), host)))
                .filter(it -> it.definition().isPresent())
                .toList();
    }

    /// Selects the VMs whose files must be on the host now. A VM is left out if the cluster has yet to start its storage or
    /// bridge on this host, because these would look missing. Another VM among its needs provides neither, and so is not
    /// waited for.
    public static List<Hypervisor.Guest> checkable(
            List<Hypervisor.Guest> guests, Snapshot cluster, NodeName host) {
        var needs = new DependencyGraph(cluster.cib());
        Set<String> ready =
                cluster.observe().primitives().stream()
                        .filter(it ->
                                it.nodes().contains(host)
                                        && it.pending()
                                                .filter(pending -> pending.task().changesState())
                                                .isEmpty()
                                        && !it.failed())
                        .map(PrimitiveState::id)
                        .collect(Collectors.toSet());
        Set<String> vms = new HashSet<>(cluster.observe().configured().vms());
        return guests.stream()
                .filter(vm ->
                        needs.localNeeds(vm.resource()).stream()
                                .allMatch(it -> ready.contains(it) || vms.contains(it)))
                .toList();
    }

    /// Selects the VMs that run on the host. Only for these VMs does a migration connection start from this host. A VM is
    /// left out if its agent may report "not running" for a guest that runs (`isOutOfSight`), as for a stray guest.
    public static List<Hypervisor.Guest> local(
            List<Hypervisor.Guest> guests, Snapshot cluster, NodeName host) {
        Set<String> here =
                cluster.observe().primitives().stream()
                        .filter(it -> it.nodes().contains(host) && !it.migration().isOutOfSight())
                        .map(PrimitiveState::id)
                        .collect(Collectors.toSet());
        return guests.stream().filter(it -> here.contains(it.resource())).toList();
    }

    /// Returns the prechecks that have not run: those of hosts whose report is not current, and those that the hosts name.
    public static List<MissedPrecheck> missed(Map<NodeName, HostPrecheckStatus> statuses) {
        var missed = new ArrayList<MissedPrecheck>();
        statuses.forEach((host, status) -> {
            switch (status) {
                case HostPrecheckStatus.Current _ -> {}
                case HostPrecheckStatus.Late _ ->
                        missed.add(MissedPrecheck.of(Reason.LATE, host, /* detail= */ ""));
                case HostPrecheckStatus.NotAsked(_, var error) ->
                        missed.add(MissedPrecheck.of(Reason.NOT_ASKED, host, error));
                case HostPrecheckStatus.Restarting _ ->
                        missed.add(MissedPrecheck.of(Reason.RESTARTING, host, /* detail= */ ""));
                case HostPrecheckStatus.Ended _ ->
                        missed.add(MissedPrecheck.of(Reason.ENDED, host, /* detail= */ ""));
                case HostPrecheckStatus.Missing _ ->
                        missed.add(MissedPrecheck.of(Reason.NO_REPORT, host, /* detail= */ ""));
            }
            missed.addAll(missed(host, status.results()));
        });
        return missed;
    }

    /// Returns the missed prechecks that the host has reported itself.
    public static List<MissedPrecheck> missed(NodeName host, List<PrecheckResult> results) {
        // Group the VMs by what was missed. The key is the missed precheck without its VMs.
        var vms = new LinkedHashMap<MissedPrecheck, List<String>>();
        for (PrecheckResult result : results)
            if (result
                    instanceof
                    PrecheckResult.Unchecked(var vm, var reason, var target, var detail)) {
                var check =
                        new MissedPrecheck(
                                reason,
                                Optional.of(host),
                                /* resources= */ List.of(),
                                target,
                                detail);
                List<String> alike = vms.computeIfAbsent(check, _ -> new ArrayList<>());
                if (!vm.equals(PrecheckResult.Unchecked.ALL)) alike.add(vm);
            }
        return vms.entrySet().stream()
                .map(it -> it.getKey().about(List.copyOf(it.getValue())))
                .toList();
    }

    public static List<Autostart> autostarts(Map<NodeName, List<PrecheckResult>> results) {
        var found = new ArrayList<Autostart>();
        results.forEach((host, all) -> {
            for (PrecheckResult result : all)
                if (result instanceof PrecheckResult.Autostarts(var vm, var file))
                    found.add(new Autostart(vm, host, file));
        });
        return found;
    }

    /// Returns the problems of migrations, by comparing each host's results for a VM with those of the host on which it
    /// runs.
    ///
    /// @param results by the host that has reported them
    public static List<MigrationProblem> problems(
            Map<NodeName, List<PrecheckResult>> results, Element document) {
        if (results.isEmpty()) return List.of();
        var active = ActiveOnHost.in(document);
        // By VM, the host on which it runs, and that host's results for it.
        var sources = new HashMap<String, NodeName>();
        for (NodeName host : results.keySet())
            for (String resource : active.on(host)) sources.putIfAbsent(resource, host);
        var atSource = new HashMap<String, List<PrecheckResult>>();
        results.forEach((host, all) ->
                all.stream()
                        .filter(it -> host.equals(sources.get(it.resource())))
                        .forEach(it ->
                                atSource.computeIfAbsent(it.resource(), _ -> new ArrayList<>())
                                        .add(it)));
        var problems = new ArrayList<MigrationProblem>();
        results.forEach((host, all) -> {
            for (PrecheckResult result : all)
                problem(
                                result,
                                host,
                                Optional.ofNullable(sources.get(result.resource())),
                                atSource.getOrDefault(result.resource(), List.of()))
                        .ifPresent(problems::add);
        });
        // If Systole manages a definition, its copies are compared by version, not by checksum.
        var notes = DefinitionNotes.all(document);
        problems.removeIf(it ->
                it.kind() == Kind.DEFINITION_DIFFERS
                        && notes.getOrDefault(it.resource(), DefinitionNotes.NONE)
                                .version()
                                .isPresent());
        return List.copyOf(problems);
    }

    /// Returns the problem that one result of `host` shows, if any.
    ///
    /// @param source the host on which the VM runs
    /// @param atSource the results of that host for the VM
    private static Optional<MigrationProblem> problem(
            PrecheckResult result,
            NodeName host,
            Optional<NodeName> source,
            List<PrecheckResult> atSource) {
        boolean isSource = source.equals(Optional.of(host));
        return switch (result) {
            case PrecheckResult.Unchecked _,
                    PrecheckResult.Migrated _,
                    PrecheckResult.Autostarts _,
                    PrecheckResult.Found _ ->
                    Optional.empty();
            // A migration connects from the source, so only that host's test counts.
            case PrecheckResult.Unreachable(var vm, var target, var error) ->
                    Optional.of(new MigrationProblem(vm, target, Kind.UNREACHABLE, error))
                            .filter(_ -> isSource);
            // If the VM's own host lacks the same thing, the guest evidently runs without it: a
            // bridge may be isolated on purpose, and a disk may have been detached. A missing
            // definition or saved state is never harmless.
            case PrecheckResult.Lacks(var vm, var kind, var subject) ->
                    Optional.of(new MigrationProblem(vm, host, kind, subject))
                            .filter(_ ->
                                    !isSource
                                            && (kind == Kind.DEFINITION_MISSING
                                                    || kind == Kind.STATE_UNAVAILABLE
                                                    || !atSource.contains(result)));
            case PrecheckResult.Defined there ->
                    atSource.stream()
                            .filter(PrecheckResult.Defined.class::isInstance)
                            .findFirst()
                            .flatMap(here ->
                                    difference(
                                            (PrecheckResult.Defined) here,
                                            there,
                                            source.orElseThrow(),
                                            host));
        };
    }

    /// Compares the VM's definition on its source (`here`) with that on a target (`there`): the domain name, then the
    /// checksum.
    private static Optional<MigrationProblem> difference(
            PrecheckResult.Defined here,
            PrecheckResult.Defined there,
            NodeName source,
            NodeName target) {
        if (!here.domain().equals(there.domain()))
            return Optional.of(
                    new MigrationProblem(
                            there.resource(), target, Kind.OTHER_NAME, there.domain()));
        return here.equals(there)
                ? Optional.empty()
                : Optional.of(
                        new MigrationProblem(
                                there.resource(), target, Kind.DEFINITION_DIFFERS, source.value()));
    }
}
