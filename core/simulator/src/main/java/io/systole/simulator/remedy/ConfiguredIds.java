package io.systole.simulator.remedy;

import io.systole.cib.Cib;
import io.systole.cib.config.ConstraintDefinition;
import io.systole.cib.config.RemoteNodes;
import io.systole.cib.config.RequestedLocation;
import io.systole.cib.config.ResourceDefinition.GroupDefinition;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.cib.config.ResourceTree;
import io.systole.cib.config.Sbd;
import io.systole.cib.document.Element;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.placement.observe.ConfiguredResources;
import io.systole.scheduler.placement.observe.Observation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Looks up in the CIB the resources, constraints and nodes that a reason mentions, so that remedies can name them in commands.
/// Commands accept only configured ids, not instance names such as `db:0`, and some commands accept only certain kinds of
/// resource.
final class ConfiguredIds {
    private final Cib cib;
    private final Observation state;

    /// The resources with their effective options, as the scheduler sees them.
    private final ConfiguredResources effective;

    ConfiguredIds(Schedule schedule) {
        this.cib = schedule.input().cib();
        this.state = schedule.explanation().observation();
        this.effective = state.configured();
    }

    private Stream<Element> section(String name) {
        return cib.root().grandchild("configuration", name).stream()
                .flatMap(it -> it.children().stream());
    }

    ResourceTree resources() {
        return cib.resources();
    }

    /// Whether Systole's commands accept this name. They accept a top-level resource other than a fence device, and a member
    /// of a top-level group, but nothing inside a clone or bundle.
    boolean isOperable(String name) {
        return resources()
                .top(name)
                .filter(it ->
                        it instanceof GroupDefinition
                                || (it.id().equals(name) && !resources().isFenceDevice(name)))
                .isPresent();
    }

    /// Whether SBD resets a host that has no quorum, whatever `no-quorum-policy` says.
    boolean resetsWithoutQuorum() {
        return Sbd.of(cib.root()) == Sbd.WATCHDOG_ONLY;
    }

    List<String> promotable() {
        return effective.promotable().stream().sorted().toList();
    }

    boolean isSetByClock(String resource, String metaAttribute) {
        return state.clockRule(resource, metaAttribute).isPresent();
    }

    boolean isOnStandbyByClock(NodeName host) {
        return state.standbyRule(host).isPresent();
    }

    boolean isVm(String name) {
        return effective.isVm(name);
    }

    /// Whether each primitive in the resource has an agent that sets health attributes.
    boolean reportsHealth(String name) {
        return resources().find(name).isPresent()
                && resources().primitives(name).stream().allMatch(it -> it.agent().reportsHealth());
    }

    Optional<Element> constraint(String id) {
        return section("constraints").filter(it -> it.id().equals(id)).findFirst();
    }

    /// Returns the resources in an ordering's sets that wait for an earlier resource. Only the first resource waits for
    /// none, or the whole first set if that set is not sequential.
    List<String> laterInSets(Element order) {
        var sets = order.children("resource_set").toList();
        if (sets.isEmpty()) return List.of();
        Element first = sets.getFirst();
        boolean isSequential = LenientParser.isTrue(first.attribute("sequential", "true"));
        return sets.stream()
                .flatMap(it -> it.children("resource_ref"))
                .skip(isSequential ? 1 : first.children("resource_ref").count())
                .map(Element::id)
                .toList();
    }

    /// Returns the ids of the resource's pins and bans, which commands have created. The constraint of a running move is
    /// left out.
    List<String> requests(String resource) {
        var ids = new ArrayList<String>();
        for (var constraint : cib.configuration().constraints())
            if (constraint instanceof ConstraintDefinition.LocationDefinition location
                    && location.attribute("rsc", "").equals(resource))
                RequestedLocation.of(location)
                        .filter(it -> it.kind() != RequestedLocation.Kind.MOVE)
                        .ifPresent(it -> ids.add(it.id()));
        return ids;
    }

    /// Returns the cluster nodes and remote nodes.
    List<NodeName> hosts() {
        return Stream.concat(clusterNodes().stream(), RemoteNodes.in(cib.root()).stream()).toList();
    }

    List<NodeName> clusterNodes() {
        return section("nodes")
                .filter(it -> !it.attribute("type", "").equals("remote"))
                .map(it -> new NodeName(it.attribute("uname", it.id())))
                .toList();
    }

    /// Returns the value of a permanent node attribute.
    Optional<String> attribute(NodeName node, String name) {
        return value(node(node), "instance_attributes", name);
    }

    long capacity(NodeName node, String name) {
        return LenientParser.integer(value(node(node), "utilization", name).orElse("")).orElse(0);
    }

    /// Whether a resource agent sets this capacity of the nodes, and so would overwrite a change.
    boolean isCapacityWritten(String name) {
        return resources()
                .all()
                .anyMatch(it ->
                        it instanceof PrimitiveDefinition primitive
                                && primitive.writesCapacity(name));
    }

    boolean hasCapacity(NodeName node, String name) {
        return value(node(node), "utilization", name).isPresent();
    }

    /// Returns how much of this capacity the resource uses.
    long need(String resource, String name) {
        return LenientParser.integer(effective.utilization(resource).getOrDefault(name, ""))
                .orElse(0);
    }

    private Optional<Element> node(NodeName node) {
        return section("nodes").filter(ChangeApplier.isNode(node)).findFirst();
    }

    private static Optional<String> value(Optional<Element> owner, String block, String name) {
        return owner.stream()
                .flatMap(it -> it.children(block))
                .flatMap(it -> it.children("nvpair"))
                .filter(it -> it.attribute("name", "").equals(name))
                .flatMap(it -> it.attribute("value").stream())
                .findFirst();
    }
}
