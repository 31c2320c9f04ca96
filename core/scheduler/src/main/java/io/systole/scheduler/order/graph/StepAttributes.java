package io.systole.scheduler.order.graph;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.transfer.ConvergenceOptions;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/// Collects the attributes of a step in the transition graph: the resource's parameters and the `CRM_meta_*` attributes, sorted
/// by name.
record StepAttributes(Situation situation, Assignment assignment, RemoteRoutes routes) {
    /// The feature set of the Pacemaker release whose graphs are mirrored. [ControllerGraph] replaces it by the
    /// controller's own.
    private static final String FEATURE_SET = "3.20.5";

    /// Returns the attributes of the action's step. Their names and precedence mirror Pacemaker's graphs.
    ///
    /// @param addressed whether the step names its node
    SequencedMap<String, String> of(PlannedAction action, boolean addressed) {
        var attributes = new TreeMap<String, String>();
        attributes.put("crm_feature_set", FEATURE_SET);
        action.ownParameters().forEach(attributes::putIfAbsent);
        addParameters(action, attributes);
        if (action.is(Task.MIGRATE_TO))
            action.primitive().ifPresent(vm -> addThrottle(vm, attributes));
        action.meta().forEach((name, value) -> putMetaIfAbsent(attributes, name, value));
        if (addressed && action.node().isPresent()) {
            Node node = action.node().get();
            putMetaIfAbsent(attributes, "on_node", node.name().value());
            putMetaIfAbsent(attributes, "on_node_uuid", node.id());
        }
        action.resource().ifPresent(resource -> addOfAncestors(resource, attributes));
        if (action.node().isPresent()) addHost(action, attributes);
        return attributes;
    }

    /// Adds the resource's parameters. A collective's action without a node has none. `addr=#uname` is the placeholder of a
    /// bundle's connection; see [#addressOf].
    private void addParameters(PlannedAction action, Map<String, String> attributes) {
        if (action.resource().isEmpty()) return;
        Resource resource = action.resource().get();
        if (action.node().isEmpty() && !(resource instanceof Primitive)) return;
        for (var parameter : situation.parameters(resource, action.node()).entrySet()) {
            String value = parameter.getValue();
            if (parameter.getKey().equals("addr") && value.equals("#uname"))
                value = addressOf(resource, value);
            attributes.putIfAbsent(parameter.getKey(), value);
        }
    }

    /// Extends `migrate_options`, so that a busy guest is throttled. Only `migrate_to` may get this value: the parameters
    /// of other operations are compared with the configuration, and a difference restarts the VM.
    private void addThrottle(Primitive vm, Map<String, String> parameters) {
        ConvergenceOptions.of(situation.inventory().policy(), vm, parameters)
                .migrateOptions(parameters)
                .ifPresent(it -> parameters.put("migrate_options", it));
    }

    /// Without an address of its own, a bundle's connection uses the address of the node on which the container runs.
    private String addressOf(Resource connection, String fallback) {
        if (!(connection instanceof Primitive primitive)) return fallback;
        return primitive
                .launcher()
                .flatMap(it -> assignment.node(it).or(() -> situation.currentNode(it)))
                .map(host -> host.name().value())
                .orElse(fallback);
    }

    /// Adds a meta-attribute under its `CRM_meta_` name. As in Pacemaker, names with `#` or `:` are left out.
    private static void putMetaIfAbsent(Map<String, String> attributes, String name, String value) {
        if (name.indexOf('#') >= 0 || name.indexOf(':') >= 0) return;
        attributes.putIfAbsent("CRM_meta_" + name.replace('-', '_'), value);
    }

    /// Sets a value that the scheduler has derived. It replaces a configured one.
    private static void putMeta(Map<String, String> attributes, String name, Object value) {
        attributes.put("CRM_meta_" + name, value.toString());
    }

    /// Adds the attributes of the resource and each of its ancestors.
    private void addOfAncestors(Resource resource, Map<String, String> attributes) {
        for (Resource owner : resource.lineage()) {
            switch (owner) {
                case Primitive primitive -> addOfPrimitive(primitive, attributes);
                case Clone clone -> addOfClone(clone, attributes);
                case Group _, Bundle _ -> {}
            }
        }
    }

    private static void addOfPrimitive(Primitive primitive, Map<String, String> attributes) {
        primitive.instanceNumber().ifPresent(number -> putMeta(attributes, "clone", number));
        primitive.meta("remote-node").ifPresent(guest -> putMeta(attributes, "remote_node", guest));
        primitive.launcher().ifPresent(launcher -> putMeta(attributes, "container", launcher.id()));
        externalAddress(primitive)
                .ifPresent(address -> attributes.put("pcmk_external_ip", address));
    }

    /// Returns the IP address of the bundle's replica in which the primitive runs, if there is one.
    private static Optional<String> externalAddress(Primitive primitive) {
        if (!(primitive.topIncludingBundle() instanceof Bundle bundle)) return Optional.empty();
        for (Bundle.Replica replica : bundle.replicas()) {
            if (replica.instance().filter(primitive::equals).isPresent())
                return replica.addressText();
        }
        return Optional.empty();
    }

    private static void addOfClone(Clone clone, Map<String, String> attributes) {
        var copies = clone.copies();
        putMeta(attributes, "globally_unique", clone.isUnique());
        putMeta(attributes, "notify", clone.options().notifies());
        putMeta(attributes, "clone_max", copies.max());
        putMeta(attributes, "clone_node_max", copies.perNode());
        if (!clone.isPromotable()) return;
        // Older agents know only the names with "master".
        for (String prefix : new String[] {"promoted", "master"}) {
            putMeta(attributes, prefix + "_max", copies.promotedMax());
            putMeta(attributes, prefix + "_node_max", copies.promotedPerNode());
        }
    }

    /// For a step on a guest node, adds the host on which that guest runs.
    private void addHost(PlannedAction action, Map<String, String> attributes) {
        var host = routes.physicalHost(action);
        if (host.isEmpty()) return;
        action.resource()
                .flatMap(resource -> resource.meta("container-attribute-target"))
                .ifPresent(target -> putMeta(attributes, "container_attribute_target", target));
        putMeta(attributes, "physical_host", host.get().name().value());
    }
}
