package io.systole.random.simulation;

import io.systole.cib.document.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// A random cluster of VMs that can migrate, with their dependencies and dependants, as a careful administrator might configure
/// it. Orderings never form a cycle.
final class MigratableCluster {
    private final RandomGenerator random;
    private final List<String> nodes = new ArrayList<>();
    private final List<Element> resources = new ArrayList<>();
    private final List<Element> constraints = new ArrayList<>();
    private final boolean fencing;
    private final boolean utilization;
    private int ids;

    MigratableCluster(RandomGenerator random) {
        this.random = random;
        this.fencing = random.nextBoolean();
        this.utilization = oneIn(5);
        int count = 2 + random.nextInt(3);
        for (int i = 1; i <= count; i++) nodes.add("n" + i);
        int patterns = 1 + random.nextInt(3);
        for (int i = 0; i < patterns; i++) addPattern();
    }

    /// Adds VMs that lack some constraints with their storage, as in published scripts. A path or a host's note shows the use.
    MigratableCluster withUntiedStorage() {
        int kind = random.nextInt(6);
        boolean isPromotable = kind >= 4;
        Element disk = disk(isPromotable ? "drbd" : "Filesystem");
        boolean hasPath = !isPromotable && oneIn(2);
        if (hasPath)
            disk =
                    disk.adding(
                            Element.of("instance_attributes", "id", id("set"))
                                    .adding(pair("directory", "/vms")));
        Element parts =
                kind == 1 || kind == 3 ? grouped(List.of(disk("LVM-activate"), disk)) : disk;
        var meta =
                Element.of("meta_attributes", "id", id("set"))
                        .adding(pair("interleave", one("true", "false")));
        if (oneIn(2)) meta = meta.adding(pair("clone-max", "2"));
        if (isPromotable)
            meta =
                    meta.adding(pair("promotable", "true"))
                            .adding(pair("promoted-max", one("1", "2", "2")));
        String storage =
                add(
                        kind < 2
                                ? parts
                                : Element.of("clone", "id", "cl" + ++ids)
                                        .adding(meta)
                                        .adding(parts));
        for (int left = oneIn(3) ? 2 : 1; left > 0; left--) {
            Element machine =
                    TrueStorage.withStorage(machine(), storage)
                            .adding(
                                    hasPath
                                            ? Element.of("instance_attributes", "id", id("set"))
                                                    .adding(pair("config", "/vms/" + ids))
                                            : Element.of("meta_attributes", "id", id("set"))
                                                    .adding(
                                                            pair(
                                                                    "systole-storage",
                                                                    kind < 2
                                                                            ? disk.id()
                                                                            : storage)));
            String vm =
                    add(
                            oneIn(5)
                                    ? machine.adding(
                                            Element.of("meta_attributes", "id", id("set"))
                                                    .adding(pair("on-move", "keep")))
                                    : machine);
            if (oneIn(2)) order(storage, vm);
            if (oneIn(3)) together(vm, storage);
        }
        return this;
    }

    Element document() {
        var options = Element.of("cluster_property_set", "id", "options");
        options = options.adding(pair("stonith-enabled", fencing ? "true" : "false"));
        options = options.adding(pair("no-quorum-policy", oneIn(4) ? "stop" : "ignore"));
        if (utilization) options = options.adding(pair("placement-strategy", "balanced"));
        var section = Element.of("resources");
        if (fencing)
            section =
                    section.adding(
                            Element.of(
                                    "primitive",
                                    "id",
                                    "fence",
                                    "class",
                                    "stonith",
                                    "type",
                                    "fence_xvm"));
        for (Element resource : resources) section = section.adding(resource);
        var rules = Element.of("constraints");
        for (Element constraint : constraints) rules = rules.adding(constraint);
        var defaults =
                Element.of("meta_attributes", "id", id("set"))
                        .adding(pair("resource-stickiness", one("0", "1", "100", "INFINITY")));
        var configuration =
                Element.of("configuration")
                        .adding(Element.of("crm_config").adding(options))
                        .adding(nodeSection())
                        .adding(section)
                        .adding(rules)
                        .adding(Element.of("rsc_defaults").adding(defaults));
        return Element.of("cib", "validate-with", "pacemaker-3.9", "crm_feature_set", "3.19.0")
                .adding(configuration)
                .adding(Element.of("status"));
    }

    private Element nodeSection() {
        var section = Element.of("nodes");
        for (String name : nodes) {
            var node = Element.of("node", "id", name.substring(1), "uname", name);
            if (utilization)
                node =
                        node.adding(
                                Element.of("utilization", "id", id("set"))
                                        .adding(pair("memory", one("4", "6"))));
            section = section.adding(node);
        }
        return section;
    }

    // ---- Patterns: a few resources and their constraints.

    private void addPattern() {
        switch (random.nextInt(11)) {
            case 0 -> locate(add(machine()));
            case 1 -> {
                String first = add(machine());
                String then = add(machine());
                order(first, then);
                if (oneIn(3)) together(then, first);
                locate(first);
            }
            case 2, 8, 9 -> addMachinesOnStorage();
            case 3 -> {
                String group = group(machine(), machine());
                if (oneIn(2)) order(group, add(oneIn(2) ? machine() : service()));
            }
            case 4 -> {
                String vm = add(machine());
                String service = add(service());
                order(vm, service);
                if (oneIn(3)) together(service, vm);
                locate(vm);
            }
            case 5 -> {
                String service = add(service());
                String vm = add(machine());
                order(service, vm);
                if (oneIn(3)) together(vm, service);
                locate(service);
            }
            case 6 -> {
                String one = add(machine());
                String other = add(machine());
                apart(one, other);
                locate(one);
                locate(other);
            }
            case 7 -> {
                String group = group(service(), machine());
                locate(group);
            }
            default -> {
                String first = add(machine());
                String second = add(machine());
                String vm = add(machine());
                enough(List.of(first, second), vm);
            }
        }
    }

    /// A clone, a cloned group or a promotable clone, to which VMs are tied by an ordering, a colocation or both.
    private void addMachinesOnStorage() {
        boolean promotable = oneIn(4);
        var parts =
                !promotable && oneIn(3)
                        ? List.of(service(), disk("Filesystem"))
                        : List.of(disk(promotable ? "drbd" : "Filesystem"));
        boolean anyInstance = !promotable && oneIn(6);
        var meta =
                Element.of("meta_attributes", "id", id("set"))
                        .adding(pair("interleave", one("true", "false")));
        if (oneIn(3)) meta = meta.adding(pair("clone-max", "2"));
        if (anyInstance) meta = meta.adding(pair("clone-min", "1"));
        if (promotable)
            meta =
                    meta.adding(pair("promotable", "true"))
                            .adding(pair("promoted-max", one("1", "2", "2")))
                            .adding(pair("notify", one("true", "false")));
        String storage =
                add(
                        Element.of("clone", "id", "cl" + ++ids)
                                .adding(meta)
                                .adding(parts.size() == 1 ? parts.getFirst() : grouped(parts)));
        for (int left = oneIn(3) ? 2 : 1; left > 0; left--) {
            Element machine = machine();
            // Half of them are taken at their constraints' word.
            String vm =
                    add(
                            ids % 2 == 0
                                    ? machine
                                    : machine.adding(
                                            Element.of(
                                                            "meta_attributes",
                                                            "id",
                                                            machine.id() + "-loose")
                                                    .adding(
                                                            Element.pair(
                                                                    machine.id() + "-uses",
                                                                    "uses-storage",
                                                                    "none"))));
            boolean ordered = !oneIn(4);
            boolean colocated = !ordered || !oneIn(3);
            if (ordered)
                constraints.add(
                        Element.of("rsc_order", "id", id("order"), "first", storage, "then", vm)
                                .with("first-action", promotable ? "promote" : "start")
                                .with("then-action", "start"));
            else if (oneIn(3)) order(storage, vm);
            if (colocated)
                constraints.add(
                        colocation(vm, storage, "INFINITY")
                                .with("with-rsc-role", promotable ? "Promoted" : "Started"));
            if (oneIn(3)) order(vm, add(machine()));
        }
    }

    private String add(Element resource) {
        resources.add(resource);
        return resource.id();
    }

    private Element machine() {
        String name = "vm" + ++ids;
        var meta =
                Element.of("meta_attributes", "id", id("set"))
                        .adding(pair("allow-migrate", "true"));
        if (oneIn(12))
            meta = meta.adding(pair("on-drain", one("relocate", "stop", "stay", "live")));
        if (oneIn(3)) meta = meta.adding(pair("on-change", "keep"));
        if (oneIn(4)) meta = meta.adding(pair("priority", one("5", "10")));
        return primitive(name, "VirtualDomain").adding(meta);
    }

    private Element service() {
        return primitive("svc" + ++ids, "Dummy");
    }

    private Element disk(String type) {
        return primitive("svc" + ++ids, type);
    }

    private Element primitive(String name, String type) {
        var primitive =
                Element.of(
                        "primitive",
                        "id",
                        name,
                        "class",
                        "ocf",
                        "provider",
                        "heartbeat",
                        "type",
                        type);
        if (!oneIn(4)) primitive = watched(primitive);
        if (utilization)
            primitive =
                    primitive.adding(
                            Element.of("utilization", "id", id("set"))
                                    .adding(pair("memory", one("1", "2"))));
        return primitive;
    }

    private Element watched(Element primitive) {
        var operations = Element.of("operations").adding(monitor("10s"));
        if (oneIn(6)) operations = operations.adding(monitor("30s"));
        boolean isMachine = primitive.id().startsWith("vm");
        if (!isMachine && oneIn(2)) return primitive.adding(operations);
        var meta = Element.of("meta_attributes", "id", id("set"));
        if (!isMachine) meta = meta.adding(pair("monitor-retries", "3"));
        if (oneIn(8)) meta = meta.adding(pair("migration-threshold", "2"));
        return primitive.adding(operations).adding(meta);
    }

    private Element monitor(String interval) {
        return Element.of("op", "id", id("op"), "name", "monitor", "interval", interval);
    }

    private String group(Element... members) {
        return add(grouped(List.of(members)));
    }

    private Element grouped(List<Element> members) {
        var group = Element.of("group", "id", "grp" + ++ids);
        for (Element member : members) group = group.adding(member);
        return group;
    }

    // ---- Constraints.

    private void order(String first, String then) {
        String kind = oneIn(5) ? one("Optional", "Serialize") : "Mandatory";
        constraints.add(
                Element.of("rsc_order", "id", id("order"), "first", first, "then", then)
                        .with("kind", kind));
    }

    private void together(String dependent, String primary) {
        constraints.add(colocation(dependent, primary, oneIn(3) ? "100" : "INFINITY"));
    }

    private void apart(String one, String other) {
        constraints.add(colocation(one, other, oneIn(3) ? "-100" : "-INFINITY"));
    }

    private Element colocation(String dependent, String primary, String score) {
        return Element.of("rsc_colocation", "id", id("with"), "rsc", dependent)
                .with("with-rsc", primary)
                .with("score", score);
    }

    private void locate(String resource) {
        if (oneIn(2)) return;
        constraints.add(
                Element.of("rsc_location", "id", id("place"), "rsc", resource)
                        .with("node", nodes.get(random.nextInt(nodes.size())))
                        .with("score", one("50", "200", "INFINITY")));
    }

    private void enough(List<String> firsts, String then) {
        var set = Element.of("resource_set", "id", id("set"), "require-all", "false");
        set = set.with("sequential", "false");
        for (String first : firsts) set = set.adding(Element.of("resource_ref", "id", first));
        var last =
                Element.of("resource_set", "id", id("set"))
                        .adding(Element.of("resource_ref", "id", then));
        constraints.add(
                Element.of("rsc_order", "id", id("order"), "kind", "Mandatory")
                        .adding(set)
                        .adding(last));
    }

    private Element pair(String name, String value) {
        return Element.of("nvpair", "id", id("pair"), "name", name, "value", value);
    }

    private String id(String kind) {
        return kind + "-" + ++ids;
    }

    private boolean oneIn(int many) {
        return random.nextInt(many) == 0;
    }

    private String one(String... words) {
        return words[random.nextInt(words.length)];
    }
}
