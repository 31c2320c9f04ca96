package io.systole.simulator.remedy;

import io.systole.cib.Cib;
import io.systole.cib.config.ConstraintDefinition;
import io.systole.cib.config.RemoteNodes;
import io.systole.cib.config.RequestedLocation;
import io.systole.cib.document.Element;
import io.systole.model.AgentName;
import io.systole.model.InstanceName;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What the document says of the names in a reason. Commands take only configured names, and not each takes all of them.
final class Configured {
    private static final Set<String> RESOURCES =
            Set.of("primitive", "group", "clone", "master", "bundle");

    private final Cib cib;
    private final Map<String, Element> resources = new HashMap<>();
    private final Map<String, Element> tops = new HashMap<>();

    Configured(Cib cib) {
        this.cib = cib;
        section("resources")
                .forEach(top ->
                        top.visit(part -> {
                            if (!RESOURCES.contains(part.name())) return;
                            resources.put(part.id(), part);
                            tops.put(part.id(), top);
                        }));
    }

    private Stream<Element> section(String name) {
        return cib.root().child("configuration").flatMap(it -> it.child(name)).stream()
                .flatMap(it -> it.children().stream());
    }

    Optional<Element> resource(String name) {
        return Optional.ofNullable(resources.get(InstanceName.base(name)));
    }

    /// The outermost group, clone or bundle that contains it, else itself.
    Optional<Element> top(String name) {
        return resource(name).map(it -> tops.get(it.id()));
    }

    /// Its group, else itself; none for clones and fence devices, which Systole's commands don't move.
    Optional<String> movable(String name) {
        return top(name)
                .filter(it -> it.is("group") || (it.is("primitive") && !agent(it).isFenceDevice()))
                .map(Element::id);
    }

    /// Whether Systole's commands start and manage it by this name.
    boolean isOperable(String name) {
        return top(name)
                .filter(it ->
                        it.is("group") || (it.id().equals(name) && !agent(it).isFenceDevice()))
                .isPresent();
    }

    boolean isVm(String name) {
        return resource(name)
                .filter(it ->
                        agent(it)
                                .isVm(
                                        value(Optional.of(it), "meta_attributes", "allow-migrate")
                                                .filter(LenientParser::isTrue)
                                                .isPresent()))
                .isPresent();
    }

    /// Whether all of the resource consists of agents that set health attributes.
    boolean reportsHealth(String name) {
        return resource(name)
                .filter(it ->
                        it.everything()
                                .filter(part -> part.is("primitive"))
                                .allMatch(part -> agent(part).reportsHealth()))
                .isPresent();
    }

    private AgentName agent(Element resource) {
        Element it =
                resource.attribute("template")
                        .flatMap(id ->
                                section("resources")
                                        .filter(other -> other.id().equals(id))
                                        .findFirst())
                        .orElse(resource);
        return new AgentName(
                it.attribute("class", ""), it.attribute("provider", ""), it.attribute("type", ""));
    }

    Optional<Element> constraint(String id) {
        return section("constraints").filter(it -> it.id().equals(id)).findFirst();
    }

    /// The ids of the constraints that moves, bans and pins of the resource have left.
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

    /// Cluster nodes and remote nodes.
    List<NodeName> hosts() {
        return Stream.concat(clusterNodes().stream(), RemoteNodes.in(cib.root()).stream()).toList();
    }

    List<NodeName> clusterNodes() {
        return section("nodes")
                .filter(it -> !it.attribute("type", "").equals("remote"))
                .map(it -> new NodeName(it.attribute("uname", it.id())))
                .toList();
    }

    /// A permanent attribute.
    Optional<String> attribute(NodeName node, String name) {
        return value(node(node), "instance_attributes", name);
    }

    long capacity(NodeName node, String name) {
        return amount(node(node), name);
    }

    long need(String resource, String name) {
        return amount(resource(resource), name);
    }

    private Optional<Element> node(NodeName node) {
        return section("nodes").filter(ChangedDocument.isNode(node)).findFirst();
    }

    private static long amount(Optional<Element> owner, String name) {
        return LenientParser.integer(value(owner, "utilization", name).orElse("")).orElse(0);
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
