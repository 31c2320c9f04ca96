package io.systole.bench;

import io.systole.bench.ClusterLayout.Size;
import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.xml.CibWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Builds the CIB of a benchmark cluster from a [ClusterShape]. Pacemaker 2.1 can read it, too.
///
/// The cluster has stacks of ten VMs that start one after another, and each VM depends on a storage clone. There are also
/// utilization, location preferences, and VMs that must stay apart. Each host has a fence device, which never runs on that host.
/// One host is in standby.
public final class GeneratedCib {
    private final ClusterShape shape;
    private final ClusterLayout layout;

    private GeneratedCib(ClusterShape shape) {
        this.shape = shape;
        this.layout = new ClusterLayout(shape);
    }

    public static Element of(ClusterShape shape) {
        return new GeneratedCib(shape).cib();
    }

    public static String text(ClusterShape shape) {
        return CibWriter.write(of(shape));
    }

    private Element cib() {
        var defaults =
                pairs("meta_attributes", "rsc-defaults", Map.of("resource-stickiness", "100"));
        var nodes = IntStream.range(0, shape.hosts()).mapToObj(this::node).toList();
        var configuration =
                Element.of("configuration")
                        .adding(Element.of("crm_config").adding(options()))
                        .adding(Element.of("nodes").withChildren(nodes))
                        .adding(Element.of("resources").withChildren(resources()))
                        .adding(Element.of("constraints").withChildren(constraints()))
                        .adding(Element.of("rsc_defaults").adding(defaults));
        return Element.of("cib", "crm_feature_set", StatusWriter.FEATURES)
                .with("validate-with", "pacemaker-3.9")
                .with("epoch", "1")
                .with("num_updates", "0")
                .with("admin_epoch", "0")
                .with("have-quorum", "1")
                .with("dc-uuid", "1")
                .with("execution-date", StatusWriter.NOW)
                .adding(configuration)
                .adding(new StatusWriter(shape, layout).status());
    }

    private Element options() {
        var set = Element.of("cluster_property_set", "id", "options");
        set = TreeEdit.pair(set, "stonith-enabled", "true");
        set = TreeEdit.pair(set, "no-quorum-policy", "stop");
        set = TreeEdit.pair(set, "placement-strategy", "balanced");
        boolean isSparse = shape.history() == ClusterShape.History.SPARSE;
        return isSparse ? TreeEdit.pair(set, "enable-startup-probes", "false") : set;
    }

    private Element node(int host) {
        String name = GeneratedNames.host(host);
        var node = Element.of("node", "id", Integer.toString(host + 1), "uname", name);
        if (host == layout.drained())
            node =
                    node.adding(
                            pairs(
                                    "instance_attributes",
                                    name + "-attributes",
                                    Map.of("standby", "on")));
        return node.adding(utilization(name, layout.capacity()));
    }

    private static Element utilization(String owner, Size size) {
        var values = Map.of("cpu", "" + size.cpu(), "memory", "" + size.memory());
        return pairs("utilization", owner + "-utilization", values);
    }

    /// Returns a set of name/value pairs, sorted by name.
    private static Element pairs(String kind, String id, Map<String, String> values) {
        var pairs = new ArrayList<Element>();
        new TreeMap<>(values)
                .forEach((name, value) -> pairs.add(Element.pair(id + "-" + name, name, value)));
        return Element.of(kind, "id", id).withChildren(pairs);
    }

    private List<Element> resources() {
        var resources = new ArrayList<Element>();
        for (int host = 0; host < shape.hosts(); host++)
            resources.add(simple(GeneratedResource.fence(host)));
        resources.add(
                Element.of("clone", "id", GeneratedNames.STORAGE_CLONE)
                        .adding(
                                pairs(
                                        "meta_attributes",
                                        "storage-clone-meta",
                                        Map.of("interleave", "true")))
                        .adding(simple(GeneratedResource.STORAGE)));
        for (int vm = 0; vm < shape.vms(); vm++) resources.add(vm(vm));
        return resources;
    }

    private static Element simple(GeneratedResource resource) {
        return primitive(resource).adding(parameters(resource)).adding(monitored(resource));
    }

    private Element vm(int number) {
        var vm = GeneratedResource.vm(number);
        return primitive(vm)
                .adding(
                        pairs(
                                "meta_attributes",
                                vm.id() + "-meta",
                                Map.of("allow-migrate", "true")))
                .adding(parameters(vm))
                .adding(utilization(vm.id(), layout.size(number)))
                .adding(
                        monitored(vm)
                                .adding(operation(vm, "start", "0", 90))
                                .adding(operation(vm, "stop", "0", 90))
                                .adding(operation(vm, "migrate_to", "0", 120))
                                .adding(operation(vm, "migrate_from", "0", 60)));
    }

    private static Element primitive(GeneratedResource resource) {
        var agent = resource.agent();
        var primitive = Element.of("primitive", "id", resource.id(), "class", agent.standard());
        if (agent.isOcf()) primitive = primitive.with("provider", agent.provider());
        return primitive.with("type", agent.type());
    }

    private static Element parameters(GeneratedResource resource) {
        return pairs("instance_attributes", resource.id() + "-parameters", resource.parameters());
    }

    private static Element monitored(GeneratedResource it) {
        return Element.of("operations")
                .adding(operation(it, "monitor", it.monitorSeconds() + "s", it.timeoutSeconds()));
    }

    private static Element operation(
            GeneratedResource resource, String name, String interval, int timeoutSeconds) {
        return Element.of("op", "id", resource.id() + "-" + name, "name", name)
                .with("interval", interval)
                .with("timeout", timeoutSeconds + "s");
    }

    private List<Element> constraints() {
        var all = new ArrayList<Element>();
        for (int host = 0; host < shape.hosts(); host++) {
            String id = "not-by-itself-" + GeneratedNames.host(host);
            all.add(location(id, GeneratedNames.fence(host), host, "-INFINITY"));
        }
        for (int vm = 0; vm < shape.vms(); vm++) addConstraints(vm, all);
        return all;
    }

    private void addConstraints(int vm, List<Element> all) {
        String id = GeneratedNames.vm(vm);
        if (layout.preferredHost(vm) >= 0)
            all.add(location("wish-" + id, id, layout.preferredHost(vm), "50"));
        all.add(order("storage-" + id, GeneratedNames.STORAGE_CLONE, id));
        all.add(colocation("with-storage-" + id, id, GeneratedNames.STORAGE_CLONE, "INFINITY"));
        if (vm % ClusterShape.STACK != 0)
            all.add(order("stack-" + id, GeneratedNames.vm(vm - 1), id));
        if (layout.avoidedVm(vm) >= 0)
            all.add(
                    colocation(
                            "apart-" + id,
                            id,
                            GeneratedNames.vm(layout.avoidedVm(vm)),
                            "-INFINITY"));
    }

    private static Element location(String id, String resource, int host, String score) {
        String node = GeneratedNames.host(host);
        return Element.of("rsc_location", "id", id, "rsc", resource, "node", node, "score", score);
    }

    private static Element order(String id, String first, String then) {
        return Element.of("rsc_order", "id", id, "first", first, "then", then, "kind", "Mandatory");
    }

    private static Element colocation(String id, String resource, String with, String score) {
        return Element.of(
                "rsc_colocation", "id", id, "rsc", resource, "with-rsc", with, "score", score);
    }
}
