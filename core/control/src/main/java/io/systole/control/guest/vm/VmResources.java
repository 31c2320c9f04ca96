package io.systole.control.guest.vm;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Dependencies;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.Definition.Kind;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.migration.PrecheckPolicy;
import io.systole.model.GuestCapability;
import io.systole.model.LenientParser;
import io.systole.model.MemoryAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Builds the CIB resource and constraints of an added or edited VM, modelled on the cluster's other VMs. An instance serves one
/// change of the configuration.
public final class VmResources {
    /// The parameters that say how the agents reach another host.
    private static final List<String> TRANSPORT =
            List.of(
                    "migration_transport",
                    "migration_user",
                    "migration_network_suffix",
                    "remoteuri",
                    "migrateuri",
                    "node_ip_attribute");

    private final Snapshot cluster;

    /// The cluster's VMs that name a definition file. Parameters that depend on the host have the first host's values.
    private final List<Guest> guests;

    private final UnaryOperator<String> unusedId;

    public VmResources(Snapshot cluster) {
        this.cluster = cluster;
        this.guests = PrecheckPolicy.defined(cluster, cluster.hosts().getFirst());
        this.unusedId = CibValues.unusedIds(cluster.document());
    }

    /// Whether the name is already an id in the CIB, or the name of a host.
    public boolean isTaken(String id) {
        return !CibValues.unusedIds(cluster.document()).apply(id).equals(id)
                || cluster.hosts().stream().anyMatch(it -> it.isSame(id));
    }

    /// Returns the parameter by which the agent writes to the definition, if one is set.
    public static Optional<String> overwritingParameter(Guest vm) {
        return Stream.of("save_config_on_stop", "sync_config_on_stop", "allow_mem_management")
                .filter(it -> LenientParser.isTrue(vm.parameters().getOrDefault(it, "false")))
                .findFirst();
    }

    /// Returns why Systole can't be the only writer of a VM's definition, as a clause.
    public static Optional<String> whyNotManageable(Guest vm) {
        return overwritingParameter(vm)
                .map("its agent overwrites it (%s)"::formatted)
                .or(() ->
                        vm.definition()
                                .filter(it -> it.matches(Definition.LIBVIRT_FILES))
                                .map("%s belongs to libvirt"::formatted));
    }

    /// Returns the directory in which most other VMs have their definitions, ignoring those that the hypervisors manage.
    public String directory(Kind kind) {
        return commonest(
                        parametersOfOtherVms(kind)
                                .map(it ->
                                        it.getOrDefault(kind.parameter, "")
                                                .replaceFirst("/[^/]*$", ""))
                                .filter(it ->
                                        it.startsWith("/")
                                                && !(it + "/")
                                                        .matches(Definition.HYPERVISOR_FILES)))
                .orElse(kind.usualDirectory);
    }

    private Stream<Map<String, String>> parametersOfOtherVms(Kind kind) {
        return guests.stream().filter(it -> Kind.of(it.kind()) == kind).map(Guest::parameters);
    }

    private static <T> Optional<T> commonest(Stream<T> values) {
        List<T> all = values.toList();
        return all.stream()
                .distinct()
                .max(Comparator.comparingInt(it -> Collections.frequency(all, it)));
    }

    /// Returns the agent's parameters for a new VM. The transport is the one that most other VMs use, and `migrate_options`
    /// is copied if they all agree. The operator's own parameters take precedence.
    public Map<String, String> parameters(NewVm vm) {
        Kind kind = vm.definition().kind();
        var parameters = new LinkedHashMap<>(Map.of(kind.parameter, vm.file()));
        parameters.putAll(vm.definition().parameters());
        parameters.putAll(
                commonest(
                                parametersOfOtherVms(kind)
                                        .map(VmResources::transport)
                                        .filter(it -> !it.isEmpty()))
                        .orElse(kind.usualTransport()));
        List<String> options =
                parametersOfOtherVms(kind)
                        .map(it -> it.getOrDefault("migrate_options", ""))
                        .distinct()
                        .toList();
        // The pattern's empty branch skips an empty value. `doctor` warns of post-copy and `--p2p`,
        // and `--copy-storage` belongs to VMs with local disks.
        if (options.size() == 1
                && !options.getFirst().matches("|.*(postcopy|--p2p|--copy-storage).*"))
            parameters.put("migrate_options", options.getFirst());
        // The agent would add utilization attributes by itself. With a placement strategy, no host
        // can run a VM that needs an attribute which the hosts don't declare.
        if (usesUtilization())
            for (String name : kind.autosetUtilization())
                if (!utilizationNames().contains(name))
                    parameters.put("autoset_utilization_" + name, "false");
        parameters.putAll(vm.parameters());
        return parameters;
    }

    private static Map<String, String> transport(Map<String, String> parameters) {
        var transport = new LinkedHashMap<>(parameters);
        transport.keySet().retainAll(TRANSPORT);
        return transport;
    }

    /// Returns whether the cluster uses utilization: a placement strategy is set, or a host declares a capacity.
    private boolean usesUtilization() {
        return cluster.observe().countsCapacity() || capacities().findAny().isPresent();
    }

    private Stream<String> capacities() {
        return CibValues.entries(cluster.document(), "nodes")
                .flatMap(it -> it.children("utilization"))
                .flatMap(it -> it.children("nvpair"))
                .map(it -> it.attribute("name", ""));
    }

    /// Returns the utilization attributes that a VM gets: those that the hosts declare, or the agent's usual two if the
    /// cluster does not use utilization.
    private List<String> utilizationNames() {
        return usesUtilization() ? capacities().distinct().toList() : List.of("cpu", "hv_memory");
    }

    private static Optional<String> utilization(String name, Definition definition) {
        if (MemoryAttributes.NAMES.contains(name))
            return Optional.of(Long.toString(definition.memory()));
        return Optional.of(Integer.toString(definition.cpus())).filter(_ -> name.equals("cpu"));
    }

    /// Returns the CIB with the resource of the new VM, the notes on its definition, and its constraints on its storage.
    public Element adding(Element document, NewVm vm) {
        String id = vm.id();
        var meta =
                new LinkedHashMap<>(
                        Map.of("allow-migrate", Boolean.toString(vm.definition().canMigrate())));
        // These spare the VM a restart for a changed parameter, and needless moves.
        meta.put("on-change", "keep");
        if (!hasDefaultStickiness()) meta.put("resource-stickiness", "100");
        var utilization = new LinkedHashMap<String, String>();
        for (String name : utilizationNames())
            utilization(name, vm.definition()).ifPresent(it -> utilization.put(name, it));
        // 120 s, and 30 s per GiB: enough to copy the memory three times over a gigabit link.
        long migrationTimeout = 120 + 30 * (vm.definition().memory() / 1024);
        // Under some hypervisors a migration continues after its timeout, and that leaves the guest
        // frozen. They get a wider margin.
        if (vm.definition().guestKind().lacks(GuestCapability.TIMEOUT)) migrationTimeout *= 5;
        Element operations =
                Element.of("operations")
                        .adding(operation(id, "start", /* interval= */ 0, /* timeout= */ 120))
                        .adding(operation(id, "stop", /* interval= */ 0, /* timeout= */ 180))
                        .adding(operation(id, "monitor", /* interval= */ 30, /* timeout= */ 60))
                        .adding(operation(id, "migrate_to", /* interval= */ 0, migrationTimeout))
                        .adding(
                                operation(
                                        id, "migrate_from", /* interval= */ 0, /* timeout= */ 120));
        Element primitive =
                Element.of(
                                "primitive",
                                "id",
                                id,
                                "class",
                                "ocf",
                                "provider",
                                "heartbeat",
                                "type",
                                vm.definition().kind().agent)
                        .adding(block("instance_attributes", id, parameters(vm)))
                        .adding(block("meta_attributes", id, meta))
                        .adding(operations)
                        .adding(block("utilization", id, utilization));
        Element added =
                CibValues.changingSection(document, "resources", it -> it.adding(primitive));
        return withStorage(vm.notes().in(added, id), id, vm.storage());
    }

    private boolean hasDefaultStickiness() {
        return cluster.cib().configuration().resourceDefaults().stream()
                .flatMap(it -> it.pairs().stream())
                .anyMatch(it -> it.name().equals("resource-stickiness") && !it.value().equals("0"));
    }

    /// Updates the VM's utilization from its definition. An attribute that the agent sets by itself is skipped, because the agent
    /// would reset it to the running guest's value.
    public Element resized(Element document, String vm, Definition definition) {
        Map<String, String> parameters =
                cluster.observe().parameters(vm, cluster.hosts().getFirst());
        UnaryOperator<Element> resize =
                pair -> {
                    String name = pair.attribute("name", "");
                    boolean isAutoset =
                            definition.kind().autosetUtilization().contains(name)
                                    && LenientParser.isTrue(
                                            parameters.getOrDefault(
                                                    "autoset_utilization_" + name, "true"));
                    return utilization(name, definition)
                            .filter(_ -> !isAutoset)
                            .map(it -> pair.with("value", it))
                            .orElse(pair);
                };
        return ResourceSettings.changing(
                document,
                vm,
                primitive ->
                        TreeEdit.existingChild(
                                primitive,
                                it -> it.is("utilization"),
                                block ->
                                        block.withChildren(
                                                block.children().stream().map(resize).toList())));
    }

    /// Adds the missing orderings and colocations between a VM and its storage resources.
    public Element withStorage(Element document, String vm, List<String> storage) {
        var known = Dependencies.of(cluster.cib());
        var constraints = new ArrayList<Element>();
        for (String needed : storage) {
            // A DRBD device can be written only where it is promoted.
            boolean isPromoted = isPromotable(needed);
            Element order =
                    Element.of(
                            "rsc_order",
                            "id",
                            "order-" + needed + "-" + vm,
                            "first",
                            needed,
                            "then",
                            vm,
                            "kind",
                            "Mandatory");
            Element colocation =
                    Element.of(
                            "rsc_colocation",
                            "id",
                            "colocation-" + vm + "-" + needed,
                            "rsc",
                            vm,
                            "with-rsc",
                            needed,
                            "score",
                            "INFINITY");
            if (known.orderings().stream()
                    .noneMatch(it -> it.first().equals(needed) && it.then().equals(vm)))
                constraints.add(
                        isPromoted
                                ? order.with("first-action", "promote").with("then-action", "start")
                                : order);
            if (known.colocations().stream()
                    .noneMatch(it -> it.with().equals(needed) && it.resource().equals(vm)))
                constraints.add(
                        isPromoted ? colocation.with("with-rsc-role", promotedRole()) : colocation);
        }
        constraints.replaceAll(it -> it.with("id", unusedId.apply(it.id())));
        return CibValues.changingConstraints(
                document,
                it ->
                        it.withChildren(
                                Stream.concat(it.children().stream(), constraints.stream())
                                        .toList()));
    }

    public boolean isPromotable(String resource) {
        return !Collections.disjoint(
                cluster.observe().configured().promotable(),
                ResourceSettings.primitives(cluster.document(), resource));
    }

    /// Schemas before 3.7 know only the role name `Master`.
    private String promotedRole() {
        return cluster.document()
                        .attribute("validate-with", "")
                        .matches("pacemaker-([12]\\.\\d+|3\\.[0-6])")
                ? "Master"
                : "Promoted";
    }

    private Element operation(String vm, String name, int interval, long timeout) {
        String id = unusedId.apply("%s-%s-interval-%ds".formatted(vm, name, interval));
        return Element.of(
                "op", "id", id, "name", name, "interval", interval + "s", "timeout", timeout + "s");
    }

    private Element block(String kind, String vm, Map<String, String> pairs) {
        String id = unusedId.apply(vm + "-" + kind);
        return Element.of(kind, "id", id)
                .withChildren(
                        pairs.entrySet().stream()
                                .map(it ->
                                        Element.pair(
                                                unusedId.apply(id + "-" + it.getKey()),
                                                it.getKey(),
                                                it.getValue()))
                                .toList());
    }
}
