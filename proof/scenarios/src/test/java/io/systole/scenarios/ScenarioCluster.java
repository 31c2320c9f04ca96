package io.systole.scenarios;

import io.systole.cib.status.HostFact;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.model.Behavior;
import io.systole.model.Policy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/// The language of scenario files, and the cluster it describes. Each line is a statement, which begins with its kind:
///
/// | | |
/// |---|---|
/// | `nodes A B …` | cluster nodes, all online |
/// | `vm NAME [on NODE …] [migratable] [monitor 10s] [unknown] [META=VALUE …]` | a virtual machine; stopped if no node is given; `unknown`: not probed yet |
/// | `filesystem NAME …`, `drbd NAME …`, `service NAME …` | the same for another kind of resource |
/// | `remote NAME on NODE [migratable]` | a remote node, by its connection; must come before the resources that run there |
/// | `guest NAME in VM` | a guest node in a running VM |
/// | `group NAME of A B …`, `clone NAME of A [META=VALUE …]` | of resources declared before |
/// | `bundle NAME on NODE …` | a container on each of these nodes, with nothing inside; `META=VALUE` after them counts for all bundles |
/// | `order A then B [ATTRIBUTE=VALUE …]` | |
/// | `any A B … then C [ATTRIBUTE=VALUE …]` | C after any one of them |
/// | `colocate A with B [SCORE]` | |
/// | `locate A on NODE SCORE` | |
/// | `constraint XML` | any other constraint |
/// | `memory NAME AMOUNT` | what a node has, or a resource needs; used with `option placement-strategy=…` |
/// | `set NODE standby`, `set NODE maintenance`, `set NODE NAME=VALUE` | a node attribute; the value may have blanks |
/// | `meta NAME META=VALUE` | a meta-attribute whose value may have blanks |
/// | `needs NAME memory=4096` | what a resource needs of its node |
/// | `promoted NAME on NODE …` | promoted there, with the best promotion score |
/// | `offline NODE`, `lost NODE`, `joining NODE` | shut down cleanly; lost without notice; not ready yet |
/// | `unjoined NODE` | recorded as down by an election, without any history |
/// | `failed NAME OPERATION on NODE answering CODE [SECONDS]` | that long ago (default: two hours); `answering nothing`: the executor ended meanwhile; `answering late`: it timed out |
/// | `copying NAME from NODE to NODE` | `migrate_to` is still running |
/// | `migrated NAME from NODE to NODE [SECONDS]` | `migrate_to` succeeded, nothing is known of `migrate_from` |
/// | `arrived NAME from NODE to NODE` | `migrate_from` succeeded too, the source is not cleaned up yet |
/// | `stranded NAME from NODE to NODE [SECONDS [times N]]` | `migrate_to` failed that long ago (default: an hour), for the Nth time in a row |
/// | `error NAME TEXT` | the error of its failed `migrate_to` |
/// | `rejected NAME from NODE to NODE [SECONDS]` | `migrate_to` succeeded, and `migrate_from` failed |
/// | `starting NAME on NODE` | its start is still running there |
/// | `was NAME AGENT` | it had this agent when it was started |
/// | `changed NAME PARAMETER=VALUE` | a parameter that was set after all these operations |
/// | `asked NAME on NODE answering CODE [times N]` | the result of the Nth monitor with that parameter; `answering nothing`: it timed out |
/// | `confirmed NAME answering CODE` | the result of the recurring monitor that followed that one |
/// | `found NAME on NODE answering CODE` | the result of a probe, a second after the last migration |
/// | `domain NAME on NODE STATE [outdated]` | what the hypervisor has reported; `outdated`: before the last operation |
/// | `closed GUEST` | the connection to the guest node was closed, as before its VM migrates |
/// | `removed NAME` | no longer configured |
/// | `forgotten NAME on NODE` | the node has no history of it |
/// | `option NAME=VALUE`, `default META=VALUE`, `op-default META=VALUE`, `no quorum`, `fencing [unknown] [META=VALUE …]`, `policy continuity` | |
/// | `without BEHAVIOR` | after `policy`: one of its behaviors is switched off |
/// | `live` | the plan is the graph that Pacemaker's controller gets, after the plan check |
/// | `show ATTRIBUTE …` | the plan shows these attributes of its actions |
final class ScenarioCluster {
    /// Encloses the name of a VM where the mark of its histories belongs.
    private static final String MARK = "@@";

    /// A primitive, and the nodes it runs on.
    static final class Resource {
        final String name;
        final String agent;
        final List<String> places = new ArrayList<>();
        final List<String> promotedOn = new ArrayList<>();
        final Map<String, String> meta = new LinkedHashMap<>();
        final Map<String, String> needs = new LinkedHashMap<>();
        final Map<String, String> changed = new LinkedHashMap<>();
        String interval = "";
        boolean unknown;

        Resource(String name, String agent) {
            this.name = name;
            this.agent = agent;
        }
    }

    record Collective(String kind, String name, List<String> members, Map<String, String> meta) {}

    record Failure(String resource, String operation, String node, String exitCode, long ago) {}

    /// @param ago   seconds since the operation
    /// @param times number of failures in a row
    record Migration(String resource, String from, String to, Stage stage, long ago, int times) {}

    enum Stage {
        COPYING,
        LEFT,
        ARRIVED,
        REJECTED,
        STRANDED
    }

    record ProbeResult(String resource, String node, String exitCode) {}

    record ChangeCheck(String resource, String node, String exitCode, int times) {}

    final List<String> nodes = new ArrayList<>();
    final List<String> remotes = new ArrayList<>();
    final List<String> guests = new ArrayList<>();
    final Map<String, String> starting = new LinkedHashMap<>();
    final Map<String, String> formerAgents = new LinkedHashMap<>();
    final Map<String, Resource> resources = new LinkedHashMap<>();

    /// Ids of the containers, by the name of the bundle.
    final Map<String, List<String>> bundles = new LinkedHashMap<>();

    final Map<String, String> defaults = new LinkedHashMap<>();
    final Map<String, String> operationDefaults = new LinkedHashMap<>();
    final Map<String, Integer> confirmations = new LinkedHashMap<>();
    final Map<String, String> bundleMeta = new LinkedHashMap<>();
    final List<Collective> collectives = new ArrayList<>();
    final List<String> constraints = new ArrayList<>();
    final Map<String, Map<String, String>> attributes = new LinkedHashMap<>();
    final Map<String, String> memory = new LinkedHashMap<>();
    final Set<String> offline = new LinkedHashSet<>();
    final Set<String> lost = new LinkedHashSet<>();
    final Set<String> unjoined = new LinkedHashSet<>();
    final Set<String> joining = new LinkedHashSet<>();
    final List<Failure> failures = new ArrayList<>();
    final List<Migration> migrations = new ArrayList<>();
    final Map<String, String> migrationErrors = new LinkedHashMap<>();
    final List<ProbeResult> probeResults = new ArrayList<>();
    final List<ChangeCheck> changeChecks = new ArrayList<>();
    final Set<String> closed = new LinkedHashSet<>();
    final Set<String> removed = new LinkedHashSet<>();
    final Set<String> forgotten = new LinkedHashSet<>();
    final Map<String, String> options = new LinkedHashMap<>(Map.of("stonith-enabled", "false"));
    final List<String> shown = new ArrayList<>();
    boolean quorum = true;
    boolean isLive;
    private Policy policy = Policy.PACEMAKER;

    private ScenarioCluster() {}

    static ScenarioCluster of(List<String> statements) {
        var cluster = new ScenarioCluster();
        for (String statement : statements) {
            try {
                cluster.read(new ArrayList<>(List.of(statement.split("\\s+"))));
            } catch (RuntimeException failure) {
                throw new IllegalArgumentException("not understood: " + statement, failure);
            }
        }
        return cluster;
    }

    Policy policy() {
        return policy;
    }

    String document() {
        String document = new ScenarioCib(this).write();
        if (!document.contains(MARK)) return document;
        var read = (ReadResult.Read) CibReader.read(document, "scenario");
        var histories = new OperationHistories(read.cib().status());
        for (String name : resources.keySet())
            document = document.replace(MARK + name + MARK, histories.mark(name));
        return document;
    }

    private void read(List<String> words) {
        String first = words.removeFirst();
        switch (first) {
            case "nodes" -> nodes.addAll(words);
            case "vm" ->
                    resource(words, "class=\"ocf\" provider=\"heartbeat\" type=\"VirtualDomain\"");
            case "service" ->
                    resource(words, "class=\"ocf\" provider=\"pacemaker\" type=\"Dummy\"");
            case "filesystem" ->
                    resource(words, "class=\"ocf\" provider=\"heartbeat\" type=\"Filesystem\"");
            case "drbd" -> resource(words, "class=\"ocf\" provider=\"linbit\" type=\"drbd\"");
            case "remote" -> {
                remotes.add(words.getFirst());
                resource(words, "class=\"ocf\" provider=\"pacemaker\" type=\"remote\"");
            }
            case "group", "clone" -> collective(first, words);
            case "bundle" -> bundle(words.get(0), words.subList(2, words.size()));
            case "order" -> order(words);
            case "constraint" -> constraints.add(String.join(" ", words));
            case "any" -> any(words);
            case "colocate" -> colocate(words);
            case "needs" ->
                    pair(
                            words.get(1),
                            Objects.requireNonNull(
                                            resources.get(words.getFirst()), words.getFirst())
                                    .needs);
            case "meta" ->
                    pair(
                            String.join(" ", words.subList(1, words.size())),
                            Objects.requireNonNull(resources.get(words.getFirst())).meta);
            case "promoted" -> promoted(words.removeFirst(), words.subList(1, words.size()));
            case "locate" ->
                    constraints.add(
                            "<rsc_location id=\"%s-on-%s\" rsc=\"%1$s\" node=\"%2$s\" score=\"%3$s\"/>"
                                    .formatted(words.get(0), words.get(2), words.get(3)));
            case "memory" -> memory.put(words.get(0), words.get(1));
            case "set" -> set(words.removeFirst(), String.join(" ", words));
            case "offline" -> offline.add(words.getFirst());
            case "lost" -> lost.add(words.getFirst());
            case "unjoined" -> unjoined.add(words.getFirst());
            case "joining" -> joining.add(words.getFirst());
            case "failed" ->
                    failures.add(
                            new Failure(
                                    words.get(0),
                                    words.get(1),
                                    words.get(3),
                                    words.get(5),
                                    words.size() > 6 ? Long.parseLong(words.get(6)) : 7200));
            case "copying" -> move(words, Stage.COPYING);
            case "migrated" -> move(words, Stage.LEFT);
            case "arrived" -> move(words, Stage.ARRIVED);
            case "stranded" -> move(words, Stage.STRANDED);
            case "error" -> migrationErrors.put(words.removeFirst(), String.join(" ", words));
            case "rejected" -> move(words, Stage.REJECTED);
            case "starting" -> starting.put(words.get(0), words.get(2));
            case "was" -> formerAgents.put(words.get(0), words.get(1));
            case "guest" -> guest(words.get(0), words.get(2));
            case "found" ->
                    probeResults.add(new ProbeResult(words.get(0), words.get(2), words.get(4)));
            case "changed" ->
                    pair(
                            words.get(1),
                            Objects.requireNonNull(resources.get(words.getFirst())).changed);
            case "asked" ->
                    changeChecks.add(
                            new ChangeCheck(
                                    words.get(0),
                                    words.get(2),
                                    words.get(4),
                                    words.size() > 6 ? Integer.parseInt(words.get(6)) : 1));
            case "domain" ->
                    set(
                            words.get(2),
                            "%s=%s domain %s %s"
                                    .formatted(
                                            HostFact.ATTRIBUTE,
                                            words.get(0),
                                            words.get(3),
                                            words.size() > 4 ? "0" : MARK + words.get(0) + MARK));
            case "closed" -> closed.add(words.getFirst());
            case "removed" -> removed.add(words.getFirst());
            case "forgotten" -> forgotten.add(words.get(0) + "@" + words.get(2));
            case "default" -> pair(words.getFirst(), defaults);
            case "op-default" -> pair(words.getFirst(), operationDefaults);
            case "confirmed" -> confirmations.put(words.get(0), Integer.parseInt(words.get(2)));
            case "option" -> pair(words.getFirst(), options);
            case "no" -> quorum = false;
            case "fencing" -> fencing(words);
            case "policy" -> policy = Policy.named(words.getFirst()).orElseThrow();
            case "without" -> policy = policy.without(Behavior.valueOf(words.getFirst()));
            case "live" -> isLive = true;
            case "show" -> shown.addAll(words);
            default -> throw new IllegalArgumentException("there is no statement '" + first + "'");
        }
    }

    private void move(List<String> words, Stage stage) {
        long ago = words.size() > 5 ? Long.parseLong(words.get(5)) : 3600;
        int times = words.size() > 7 ? Integer.parseInt(words.get(7)) : 0;
        migrations.add(new Migration(words.get(0), words.get(2), words.get(4), stage, ago, times));
    }

    /// The connection to a guest node is no configured resource, but it has a history.
    private void guest(String name, String machine) {
        var inside = Objects.requireNonNull(resources.get(machine), machine);
        inside.meta.put("remote-node", name);
        remotes.add(name);
        guests.add(name);
        var connection = new Resource(name, "class=\"ocf\" provider=\"pacemaker\" type=\"remote\"");
        connection.places.addAll(inside.places);
        resources.put(name, connection);
    }

    private void fencing(List<String> words) {
        options.put("stonith-enabled", "true");
        var device = new Resource("fence", "class=\"stonith\" type=\"fence_ipmilan\"");
        device.unknown = words.remove("unknown");
        if (!device.unknown) device.places.add(nodes.getFirst());
        for (String word : words) pair(word, device.meta);
        resources.put(device.name, device);
    }

    private void resource(List<String> words, String agent) {
        var resource = new Resource(words.removeFirst(), agent);
        while (!words.isEmpty()) {
            String word = words.removeFirst();
            switch (word) {
                case "on" -> {
                    while (!words.isEmpty() && isHost(words.getFirst()))
                        resource.places.add(words.removeFirst());
                }
                case "migratable" -> resource.meta.put("allow-migrate", "true");
                case "monitor" -> resource.interval = words.removeFirst();
                case "unknown" -> resource.unknown = true;
                default -> pair(word, resource.meta);
            }
        }
        resources.put(resource.name, resource);
    }

    private boolean isHost(String name) {
        return nodes.contains(name) || remotes.contains(name);
    }

    private void collective(String kind, List<String> words) {
        var members = new ArrayList<String>();
        var meta = new LinkedHashMap<String, String>();
        for (String word : words.subList(2, words.size())) {
            if (word.contains("=")) pair(word, meta);
            else members.add(word);
        }
        collectives.add(new Collective(kind, words.getFirst(), members, meta));
    }

    private void bundle(String name, List<String> places) {
        var containers = new ArrayList<String>();
        for (String node : places) {
            if (node.contains("=")) {
                pair(node, bundleMeta);
                continue;
            }
            var container =
                    new Resource(
                            name + "-docker-" + containers.size(),
                            "class=\"ocf\" provider=\"heartbeat\" type=\"docker\"");
            container.places.add(node);
            container.interval = "60s";
            resources.put(container.name, container);
            containers.add(container.name);
        }
        bundles.put(name, containers);
    }

    private void order(List<String> words) {
        var more = new LinkedHashMap<String, String>();
        for (String word : words.subList(3, words.size())) pair(word, more);
        constraints.add(
                "<rsc_order id=\"%s-then-%s\" first=\"%1$s\" then=\"%2$s\"%s/>"
                        .formatted(words.get(0), words.get(2), asXml(more)));
    }

    private void any(List<String> words) {
        var more = new LinkedHashMap<String, String>();
        while (words.getLast().contains("=")) pair(words.removeLast(), more);
        int cut = words.indexOf("then");
        var set = new StringBuilder();
        for (String one : words.subList(0, cut))
            set.append("<resource_ref id=\"").append(one).append("\"/>");
        String name = String.join("-", words);
        constraints.add(
                "<rsc_order id=\"%s\"%s><resource_set id=\"%1$s-any\" sequential=\"false\" require-all=\"false\">%s</resource_set><resource_set id=\"%1$s-last\"><resource_ref id=\"%s\"/></resource_set></rsc_order>"
                        .formatted(name, asXml(more), set, words.getLast()));
    }

    private void promoted(String name, List<String> places) {
        for (String node : places) {
            Objects.requireNonNull(resources.get(name), name).promotedOn.add(node);
            set(node, "master-" + name + "=100");
        }
    }

    private void colocate(List<String> words) {
        var options = new LinkedHashMap<>(Map.of("score", "INFINITY"));
        for (String word : words.subList(3, words.size()))
            pair(word.contains("=") ? word : "score=" + word, options);
        constraints.add(
                "<rsc_colocation id=\"%s-with-%s\" rsc=\"%1$s\" with-rsc=\"%2$s\"%3$s/>"
                        .formatted(words.get(0), words.get(2), asXml(options)));
    }

    private void set(String node, String what) {
        var own = attributes.computeIfAbsent(node, _ -> new LinkedHashMap<>());
        if (what.contains("=")) pair(what, own);
        else own.put(what, "true");
    }

    private static void pair(String word, Map<String, String> into) {
        var sides = Arrays.asList(word.split("=", 2));
        into.put(sides.get(0), sides.get(1));
    }

    private static String asXml(Map<String, String> attributes) {
        return attributes.entrySet().stream()
                .map(it -> " %s=\"%s\"".formatted(it.getKey(), it.getValue()))
                .collect(Collectors.joining());
    }
}
