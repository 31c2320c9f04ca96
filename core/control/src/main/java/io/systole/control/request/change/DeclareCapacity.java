package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.migration.PrecheckPolicy;
import io.systole.model.MemoryAttributes;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.facts.hostfact.MemoryShortfall;
import io.systole.scheduler.result.outage.HeldResource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The request of `systole declare-capacity`, which turns the measured memory of hosts and VMs into utilization attributes, and puts
/// them in force. A VM then stays down rather than overfill a host.
public record DeclareCapacity() implements Request {
    /// `VirtualDomain` gives each VM these attributes and `cpu` by itself. A host that lacked one of them could run no VM.
    private static final List<String> SET_BY_AGENT = List.of("hv_memory", "host_memory");

    /// Guests share processors, so their number must not keep a VM down.
    private static final String UNLIMITED_CPUS = "100000";

    @Override
    public Element in(Element document, Instant now) {
        return in(new Snapshot(document, now, _ -> Policy.CONTINUITY));
    }

    @Override
    public Element in(Snapshot cluster) {
        Element document = cluster.document();
        if (!unmeasured(cluster).isEmpty()) return document;
        var memory = cluster.observe().memory();
        var names = new TreeSet<>(SET_BY_AGENT);
        ResourceSettings.all(document).forEach(it -> names.addAll(memoryAttributes(it)));
        for (NodeName host : cluster.hosts()) {
            String capacity = memory.capacity(host).orElseThrow().toString();
            document =
                    CibValues.changingNode(
                            document,
                            host,
                            node ->
                                    with(
                                            attributes(node).contains("cpu")
                                                    ? node
                                                    : with(node, List.of("cpu"), UNLIMITED_CPUS),
                                            names,
                                            capacity));
        }
        for (String vm : PrecheckPolicy.vms(cluster.cib())) {
            String size = memory.size(vm).orElseThrow().toString();
            document =
                    ResourceSettings.changing(
                            document,
                            vm,
                            it ->
                                    with(
                                            with(it, memoryAttributes(it), size),
                                            List.of(SET_BY_AGENT.getFirst()),
                                            size));
        }
        return cluster.observe().countsCapacity()
                ? document
                : CibValues.withOption(document, "placement-strategy", "utilization");
    }

    private static List<String> attributes(Element owner) {
        return owner.children("utilization")
                .flatMap(it -> it.children("nvpair"))
                .map(it -> it.attribute("name", ""))
                .toList();
    }

    private static List<String> memoryAttributes(Element owner) {
        return attributes(owner).stream().filter(MemoryAttributes.NAMES::contains).toList();
    }

    private static Element with(Element owner, Collection<String> names, String value) {
        Element changed = owner;
        String id = TreeEdit.id((owner.is("node") ? "nodes-" : "") + owner.id() + "-utilization");
        for (String name : names)
            changed =
                    TreeEdit.child(
                            changed,
                            it -> it.is("utilization"),
                            Element.of("utilization", "id", id),
                            block -> TreeEdit.pair(block, name, value));
        return changed;
    }

    /// Returns the hosts and VMs whose memory is unknown.
    private static List<String> unmeasured(Snapshot cluster) {
        var memory = cluster.observe().memory();
        return Stream.concat(
                        cluster.hosts().stream()
                                .filter(it -> memory.capacity(it).isEmpty())
                                .map(NodeName::value),
                        PrecheckPolicy.vms(cluster.cib()).stream()
                                .filter(it -> memory.size(it).isEmpty()))
                .toList();
    }

    @Override
    public Optional<RequestRefusal> refusal(ChangePlan plan) {
        List<String> unmeasured = unmeasured(plan.before());
        if (!unmeasured.isEmpty())
            return RequestRefusal.of(
                    "The memory of %s is not known. It is measured under the policy continuity, by systoled on each host. Check `systole doctor`."
                            .formatted(NameList.and(unmeasured)));
        var overfilled = List.copyOf(plan.before().observe().memory().overfilled().keySet());
        if (!overfilled.isEmpty())
            return RequestRefusal.of(
                    "The VMs on %s don't fit there. %s"
                            .formatted(NameList.and(overfilled), MemoryShortfall.REMEDY));
        var harmed =
                Stream.concat(
                                plan.needingConsent(this).stream(),
                                plan.impact().stays().stream().map(HeldResource::resource))
                        .toList();
        return harmed.isEmpty()
                ? Optional.empty()
                : RequestRefusal.of(
                        "The capacities would leave no place for %s. Give the hosts each utilization attribute that the resources have, and end all drains."
                                .formatted(NameList.and(harmed)));
    }

    @Override
    public List<String> notes(ChangePlan plan) {
        if (!unmeasured(plan.before()).isEmpty()) return List.of();
        var notes = new ArrayList<String>();
        for (NodeName host : plan.before().hosts())
            plan.before()
                    .observe()
                    .memory()
                    .capacity(host)
                    .ifPresent(it -> notes.add("%s gets a capacity of %d MB.".formatted(host, it)));
        notes.add(
                "From then on, a VM that fits on no host stays down, and a new host runs no VM until you give it capacities.");
        return List.copyOf(notes);
    }

    @Override
    public Optional<String> objection(Element document) {
        return new Snapshot(document, Instant.EPOCH, _ -> Policy.CONTINUITY)
                        .observe()
                        .memory()
                        .isDeclared()
                ? Optional.of("Capacities of memory are declared already.")
                : Optional.empty();
    }

    @Override
    public Progress progress(ClusterView view) {
        return view.isSettled()
                ? new Progress.Done("The capacities are declared.")
                : new Progress.UnderWay("");
    }

    @Override
    public String continuationMessage() {
        return "The capacities are declared.";
    }

    @Override
    public String command() {
        return "systole declare-capacity";
    }
}
