package io.systole.control.guest.facts;

import io.systole.cib.status.HostFact;
import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.migration.PrecheckPolicy;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.model.NodeName;
import io.systole.scheduler.placement.observe.PrimitiveState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Derives two things from the prechecks: which VMs one host can't run, and the domain name of each VM. A defect, such as a
/// missing disk, counts when two prechecks in a row have found it. It ends as soon as one precheck doesn't find it.
public final class DefectFinder {

    /// @param home       where the VM runs, if that is certain
    /// @param isOnItsWay whether it is migrating, in doubt, or failed
    public record Vm(Guest guest, Optional<NodeName> home, boolean isOnItsWay) {

        /// Returns all libvirt and Xen VMs, whether they run or not.
        public static List<Vm> all(Snapshot cluster, NodeName host) {
            var states = new HashMap<String, PrimitiveState>();
            cluster.observe().primitives().forEach(it -> states.put(it.id(), it));
            return PrecheckPolicy.defined(cluster, host).stream()
                    .flatMap(guest ->
                            Optional.ofNullable(states.get(guest.resource()))
                                    .map(it -> of(guest, it))
                                    .stream())
                    .toList();
        }

        private static Vm of(Guest guest, PrimitiveState state) {
            boolean isOnItsWay =
                    state.migration().isInDoubt() || state.nodes().size() > 1 || state.failed();
            return new Vm(
                    guest, state.nodes().stream().findFirst().filter(_ -> !isOnItsWay), isOnItsWay);
        }
    }

    private final NodeName host;
    private Map<Guest, GuestName> names = Map.of();

    /// The defects that the last round has found, confirmed or not.
    private Set<HostFact.Unfit> lastFound = Set.of();

    /// The defects that the last two rounds have both found.
    private List<HostFact.Unfit> defects = List.of();

    public DefectFinder(NodeName host) {
        this.host = host;
    }

    public List<HostFact.Unfit> defects() {
        return defects;
    }

    /// Returns the domain name of each VM.
    public Map<Guest, GuestName> names() {
        return names;
    }

    /// Returns whether a defect has been seen once, and is not reported yet.
    public boolean awaitsConfirmation() {
        return defects.size() < lastFound.size();
    }

    /// Updates the defects and names from a new round of prechecks.
    ///
    /// @param results the latest results of each host
    /// @param domains the names of the domains on this host
    public void update(
            List<Vm> vms, Map<NodeName, List<PrecheckResult>> results, Set<String> domains) {
        var byHost = new LinkedHashMap<NodeName, Map<String, List<PrecheckResult>>>();
        results.forEach((it, all) ->
                byHost.put(
                        it, all.stream().collect(Collectors.groupingBy(PrecheckResult::resource))));
        var found = new ArrayList<HostFact.Unfit>();
        var current = new LinkedHashMap<Guest, GuestName>();
        for (Vm vm : vms) {
            Guest guest = vm.guest();
            var ofVm = new LinkedHashMap<NodeName, List<PrecheckResult>>();
            byHost.forEach(
                    (it, all) -> ofVm.put(it, all.getOrDefault(guest.resource(), List.of())));
            List<PrecheckResult> ownResults = ofVm.getOrDefault(host, List.of());
            for (PrecheckResult result : ownResults)
                if (result instanceof PrecheckResult.Lacks(var resource, var kind, var subject))
                    new MigrationProblem(resource, host, kind, subject)
                            .asFact()
                            .ifPresent(found::add);

            String domain = domain(vm, ofVm, domains);
            Optional<String> defined = definedName(guest, ownResults);
            // It is a defect, too, if this host's definition gives the domain another name.
            if (defined.filter(it -> !it.equals(domain)).isPresent())
                found.add(
                        new HostFact.Unfit(
                                guest.resource(), HostFact.Defect.OTHER_NAME, defined.get()));
            current.put(guest, new GuestName(domain, isHidden(guest, domain, ownResults)));
        }
        names = current;
        defects = found.stream().distinct().filter(lastFound::contains).toList();
        lastFound = new HashSet<>(found);
    }

    /// Returns the domain name of a VM. It keeps its known name while that domain is on this host or the VM is on its way,
    /// because a guest is not renamed when its files change. Otherwise the name comes from a definition, if a host has one.
    private String domain(Vm vm, Map<NodeName, List<PrecheckResult>> results, Set<String> domains) {
        Guest guest = vm.guest();
        Optional<String> known = Optional.ofNullable(names.get(guest)).map(GuestName::domain);
        // Search the definitions: on the VM's host, then on this host, then on any.
        var hosts = new ArrayList<>(results.keySet());
        hosts.addFirst(host);
        vm.home().ifPresent(hosts::addFirst);
        Optional<String> defined =
                hosts.stream()
                        .flatMap(it ->
                                definedName(guest, results.getOrDefault(it, List.of())).stream())
                        .findFirst();
        return known.filter(it -> vm.isOnItsWay() || domains.contains(it))
                .or(() -> defined)
                .or(() -> known)
                .orElseGet(() -> withoutDefinition(guest).orElseGet(() -> guess(guest)));
    }

    /// Returns whether the resource agent on this host would miss the domain, because it looks for another name or for
    /// none. Without a precheck result, the previous value stays.
    private boolean isHidden(Guest guest, String domain, List<PrecheckResult> ownResults) {
        boolean isMissing =
                ownResults.stream()
                        .anyMatch(it ->
                                it instanceof PrecheckResult.Lacks(_, var kind, _)
                                        && kind == MigrationProblem.Kind.DEFINITION_MISSING);
        if (isMissing) return !withoutDefinition(guest).equals(Optional.of(domain));
        return definedName(guest, ownResults)
                .map(it -> !it.equals(domain))
                .orElseGet(() ->
                        Optional.ofNullable(names.get(guest))
                                .filter(GuestName::isHidden)
                                .isPresent());
    }

    /// Returns the domain that the agent looks for on a host that has the definition.
    private static Optional<String> definedName(Guest guest, List<PrecheckResult> results) {
        for (PrecheckResult result : results)
            if (result instanceof PrecheckResult.Defined(_, _, var domain))
                return guest.kind().domain(guest.resource(), guest.parameters(), domain);
        return Optional.empty();
    }

    /// Returns the domain that the agent looks for on a host that lacks the definition. Only the Xen agent looks for one then.
    private static Optional<String> withoutDefinition(Guest guest) {
        return guest.kind().domain(guest.resource(), guest.parameters(), /* defined= */ "");
    }

    /// Guesses the domain from the file name, because libvirt names its own files after their domains.
    private static String guess(Guest guest) {
        return guest.definition().orElse("").replaceAll(".*/|\\.xml$", "");
    }
}
