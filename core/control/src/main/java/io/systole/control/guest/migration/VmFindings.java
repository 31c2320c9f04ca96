package io.systole.control.guest.migration;

import io.systole.cib.document.Element;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.OutdatedDisk;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.cluster.report.VmFinding.Kind;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.GuestKind;
import io.systole.model.LenientParser;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Collects the [VmFinding]s of a cluster: those that the hosts report, and those that the CIB notes.
public final class VmFindings {
    private VmFindings() {}

    /// Returns all findings, the worst first.
    public static List<VmFinding> of(Snapshot cluster) {
        Element document = cluster.document();
        var found = new ArrayList<>(cluster.reports().prechecks().findings());
        // An obstacle to migration is no risk for a VM that is not meant to migrate.
        found.removeIf(it ->
                (it.kind() == Kind.CANNOT_MIGRATE || it.kind() == Kind.SNAPSHOTS)
                        && !cluster.observe()
                                .metaAttribute(it.resource(), "allow-migrate")
                                .map(LenientParser::isTrue)
                                .orElse(false));
        DefinitionNotes.all(document)
                .forEach((vm, notes) -> {
                    for (OutdatedDisk disk : notes.outdatedDisks()) {
                        Optional<NodeName> host =
                                ActiveOnHost.hosts(document, vm).stream()
                                        .filter(it -> CibValues.isOnline(document, it))
                                        .findFirst();
                        // A block job that is still running has a finding of its own.
                        if (disk.isCertain() || host.isEmpty())
                            found.add(new VmFinding(vm, host, Kind.DISK_OUTDATED, disk.describe()));
                    }
                    for (NodeName host : notes.outdatedHosts())
                        if (CibValues.isOnline(document, host))
                            found.add(
                                    new VmFinding(
                                            vm,
                                            Optional.of(host),
                                            Kind.COPY_OUTDATED,
                                            /* subject= */ ""));
                });
        found.sort(Comparator.comparing(VmFinding::kind));
        return found.stream().map(it -> advised(cluster, it)).toList();
    }

    /// Returns the finding with what its advice needs from the CIB: the hypervisor, and the domain that a parameter names.
    public static VmFinding advised(Snapshot cluster, VmFinding finding) {
        String vm = finding.resource();
        Optional<GuestKind> kind = cluster.observe().guestKind(vm);
        Map<String, String> parameters =
                finding.host().map(it -> cluster.observe().parameters(vm, it)).orElse(Map.of());
        Optional<String> domain =
                kind.flatMap(it -> it.domain(vm, parameters, finding.domain().orElse("")))
                        .filter(it -> !it.equals(vm));
        return new VmFinding(vm, finding.host(), finding.kind(), finding.subject(), domain, kind);
    }

    /// Returns the findings in the hosts' precheck results, and one for each VM that no other host could start.
    ///
    /// @param results by the host that has reported them
    public static List<VmFinding> reported(
            Map<NodeName, List<PrecheckResult>> results, Element document) {
        if (results.isEmpty()) return List.of();
        var active = ActiveOnHost.in(document);
        var hostByVm = new HashMap<String, NodeName>();
        for (NodeName host : CibValues.hosts(document).keySet())
            for (String vm : active.on(host)) hostByVm.putIfAbsent(vm, host);
        var found = new ArrayList<VmFinding>();
        // By VM, the first defect that each host has reported for it.
        var defects = new LinkedHashMap<String, Map<NodeName, HostFact.Unfit>>();
        results.forEach((host, all) -> {
            Map<String, String> domains = differingDomainNames(all);
            for (PrecheckResult result : all) {
                if (result instanceof PrecheckResult.Found(var vm, var kind, var subject)
                        && applies(kind, hostByVm.getOrDefault(vm, host).equals(host)))
                    found.add(
                            new VmFinding(
                                    vm,
                                    Optional.of(host),
                                    kind,
                                    subject,
                                    Optional.ofNullable(domains.get(vm)),
                                    /* hypervisor= */ Optional.empty()));
                if (result instanceof PrecheckResult.Lacks(var vm, var kind, var subject))
                    new MigrationProblem(vm, host, kind, subject)
                            .asFact()
                            .filter(it -> !it.defect().isSuspicion())
                            .ifPresent(it ->
                                    defects.computeIfAbsent(vm, _ -> new LinkedHashMap<>())
                                            .putIfAbsent(host, it));
            }
        });
        // A host without its storage, as a drained one, has read no definition and so names no
        // bridge.
        found.removeIf(it ->
                it.kind() == Kind.BRIDGE_MTU
                        && results.values().stream()
                                .filter(all ->
                                        all.stream()
                                                .anyMatch(PrecheckResult.Defined.class::isInstance))
                                .allMatch(all ->
                                        all.contains(
                                                new PrecheckResult.Found(
                                                        it.resource(), it.kind(), it.subject()))));
        List<NodeName> online =
                CibValues.hosts(document).keySet().stream()
                        .filter(it -> CibValues.isOnline(document, it))
                        .toList();
        defects.forEach((vm, byHost) ->
                noHostFinding(vm, Optional.ofNullable(hostByVm.get(vm)), online, byHost)
                        .ifPresent(found::add));
        return List.copyOf(found);
    }

    /// Returns, by VM, the name of its domain if that differs from the resource id.
    private static Map<String, String> differingDomainNames(List<PrecheckResult> results) {
        var domains = new HashMap<String, String>();
        for (PrecheckResult result : results)
            if (result instanceof PrecheckResult.Defined(var vm, _, var domain)
                    && !domain.isEmpty()
                    && !domain.equals(vm)) domains.put(vm, domain);
        return domains;
    }

    /// Returns whether a finding counts on the host that reports it. Libvirt's own definition is a risk only where the VM
    /// does not run. Findings about the guest's state, pause or jobs count only where it runs: a host keeps the state files
    /// of a guest that has left it, and its report may be older than the departure.
    ///
    /// @param isCurrentHost whether the VM runs on the reporting host, or nowhere
    private static boolean applies(Kind kind, boolean isCurrentHost) {
        if (kind == Kind.OWN_DEFINITION) return !isCurrentHost;
        return isCurrentHost || !(kind.isOfState() || kind == Kind.PAUSED || kind == Kind.DISK_JOB);
    }

    /// Returns a finding if no other host could start the VM, because each online host but its own lacks something that the VM
    /// needs.
    private static Optional<VmFinding> noHostFinding(
            String vm,
            Optional<NodeName> currentHost,
            List<NodeName> online,
            Map<NodeName, HostFact.Unfit> defects) {
        List<NodeName> others =
                online.stream().filter(it -> !currentHost.equals(Optional.of(it))).toList();
        if (!defects.keySet().containsAll(others)) return Optional.empty();
        // The text names one defect, with all hosts that have it. If no other host is online, that
        // is the defect of any reporting host.
        HostFact.Unfit first =
                others.stream()
                        .map(defects::get)
                        .findFirst()
                        .orElseGet(() -> defects.values().iterator().next());
        List<NodeName> alike =
                defects.keySet().stream().filter(it -> first.equals(defects.get(it))).toList();
        String text =
                "no %shost could start %s: %s"
                        .formatted(
                                defects.keySet().containsAll(online) ? "" : "other ",
                                vm,
                                first.describe("on " + NameList.and(alike)));
        return Optional.of(new VmFinding(vm, currentHost, Kind.NO_HOST, text));
    }
}
