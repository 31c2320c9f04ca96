package io.systole.scenarios;

import static io.systole.clusters.PastOperation.op;
import static io.systole.clusters.SmallCluster.block;
import static java.util.stream.Collectors.joining;

import io.systole.cib.xml.CibWriter;
import io.systole.clusters.PastOperation;
import io.systole.clusters.SmallCluster;
import io.systole.model.AnnotatedStepNumber;
import io.systole.model.Interval;
import io.systole.model.ParameterDigest;
import io.systole.scenarios.ScenarioCluster.Resource;
import io.systole.scenarios.ScenarioCluster.Stage;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Translates the statements of a scenario into a [SmallCluster].
final class ScenarioCib {
    private static final String CONTAINER =
            " allow_pull=\"true\" force_kill=\"false\" image=\"image\" monitor_cmd=\"/bin/true\""
                    + " mount_points=\"\" reuse=\"false\""
                    + " run_opts=\" --restart=no -e PCMK_stderr=1 -e PCMK_remote_port=3121 \"";
    private static final String FEATURE_SET = "3.20.5";
    private static final long PRESENT = 1_782_907_200;
    private static final long EARLIER = PRESENT - 7200;
    private static final int TIMED_OUT = 2;
    private static final int NOT_CONNECTED = 8;

    private final ScenarioCluster scenario;
    private final SmallCluster cluster;
    private int call;
    private long lastMove = EARLIER;

    ScenarioCib(ScenarioCluster scenario) {
        this.scenario = scenario;
        cluster =
                new SmallCluster(scenario.nodes.toArray(String[]::new))
                        .release("pacemaker-3.10", FEATURE_SET);
    }

    String write() {
        if (!scenario.quorum) cluster.withoutQuorum();
        scenario.options.forEach(cluster::option);
        addResources();
        scenario.constraints.forEach(cluster::constraint);
        addDefaults("op_defaults", scenario.operationDefaults);
        addDefaults("rsc_defaults", scenario.defaults);
        scenario.nodes.forEach(this::addNode);
        scenario.remotes.forEach(this::addRemoteNode);
        return CibWriter.write(cluster.document());
    }

    private void addDefaults(String section, Map<String, String> values) {
        if (!values.isEmpty())
            cluster.section("<%1$s>%2$s</%1$s>".formatted(section, meta(section, values)));
    }

    private static String meta(String id, Map<String, String> values) {
        return block("meta_attributes", id, values);
    }

    private void addResources() {
        var inside = scenario.collectives.stream().flatMap(it -> it.members().stream()).toList();
        Stream.concat(
                        scenario.resources.keySet().stream(),
                        scenario.collectives.stream().map(it -> it.name()))
                .filter(it -> !inside.contains(it) && !isContainer(it))
                .filter(it -> !scenario.guests.contains(it) && !scenario.removed.contains(it))
                .forEach(it -> cluster.resource(resource(it)));
        scenario.bundles.forEach((name, containers) ->
                cluster.resource(
                        "<bundle id='%s'><docker image='image' replicas='%d'/>%s</bundle>"
                                .formatted(
                                        name, containers.size(), meta(name, scenario.bundleMeta))));
    }

    private boolean isContainer(String name) {
        return scenario.bundles.values().stream().anyMatch(it -> it.contains(name));
    }

    private String resource(String name) {
        Resource primitive = scenario.resources.get(name);
        if (primitive != null) return primitive(primitive);
        var collective =
                scenario.collectives.stream()
                        .filter(it -> it.name().equals(name))
                        .findFirst()
                        .orElseThrow();
        return "<%1$s id='%2$s'>%3$s%4$s</%1$s>"
                .formatted(
                        collective.kind(),
                        name,
                        meta(name, collective.meta()),
                        collective.members().stream().map(this::resource).collect(joining()));
    }

    private String primitive(Resource resource) {
        String id = resource.name;
        var needs = new LinkedHashMap<>(resource.needs);
        if (scenario.memory.containsKey(id)) needs.put("memory", scenario.memory.get(id));
        String monitor =
                resource.interval.isEmpty()
                        ? ""
                        : "<operations><op id='%s-monitor' name='monitor' interval='%s'/></operations>"
                                .formatted(id, resource.interval);
        return "<primitive id='%s' %s>%s%s%s%s</primitive>"
                .formatted(
                        id,
                        resource.agent,
                        meta(id, resource.meta),
                        block("instance_attributes", id, resource.changed),
                        block("utilization", id + "-needs", needs),
                        monitor);
    }

    private void addNode(String node) {
        scenario.attributes
                .getOrDefault(node, Map.of())
                .forEach((name, value) -> cluster.attribute(node, name, value));
        if (scenario.memory.containsKey(node))
            cluster.capacity(node, "memory", Integer.parseInt(scenario.memory.get(node)));
        if (scenario.unjoined.contains(node)) {
            cluster.state(
                            node,
                            "in_ccm='false' crmd='offline' join='down' expected='down' crm-debug-origin='do_state_transition'")
                    .withoutHistories(node);
            return;
        }
        boolean isGone = scenario.lost.contains(node) || scenario.offline.contains(node);
        String expected = scenario.offline.contains(node) ? "down" : "member";
        cluster.state(
                node,
                "in_ccm='%s' crmd='%s' join='%s' expected='%s'"
                        .formatted(
                                !isGone,
                                isGone ? "offline" : "online",
                                scenario.joining.contains(node) ? "pending" : expected,
                                expected));
        scenario.resources.values().forEach(it -> addHistory(it, node));
    }

    private void addRemoteNode(String node) {
        cluster.state(node, "remote_node='true' in_ccm='true' crmd='online'");
        for (Resource it : scenario.resources.values())
            if (!scenario.remotes.contains(it.name)) addHistory(it, node);
    }

    private void addHistory(Resource resource, String node) {
        String id = resource.name;
        if (resource.unknown || scenario.forgotten.contains(id + "@" + node)) return;
        var history = new ArrayList<>(presence(resource, node));
        for (var it : scenario.failures)
            if (it.resource().equals(id) && it.node().equals(node))
                history.add(failure(resource, it));
        for (var it : scenario.migrations)
            if (it.resource().equals(id)) {
                lastMove = PRESENT - it.ago();
                migrationHalf(resource, node, it)
                        .ifPresent(half ->
                                history.add(half.at(lastMove).migrating(it.from(), it.to())));
            }
        for (var it : scenario.probeResults)
            if (it.resource().equals(id) && it.node().equals(node))
                history.add(
                        next(resource, "monitor", 0)
                                .recordedAs("look")
                                .rc(Integer.parseInt(it.exitCode()))
                                .at(lastMove + 1));
        for (var it : scenario.changeChecks)
            if (it.resource().equals(id) && it.node().equals(node))
                history.addAll(changeCheck(resource, it));
        String former = scenario.formerAgents.get(id);
        cluster.history(
                node,
                id,
                former == null
                        ? resource.agent
                        : resource.agent.replaceFirst("type=.*", "type='" + former + "'"),
                history);
    }

    private List<PastOperation> presence(Resource resource, String node) {
        if (node.equals(scenario.starting.get(resource.name)))
            return List.of(next(resource, "start", 0).recordedAs("last_0").pending());
        if (!resource.places.contains(node))
            return List.of(next(resource, "monitor", 0).recordedAs("last_0").rc(7));
        String task = resource.promotedOn.contains(node) ? "promote" : "start";
        PastOperation last =
                next(resource, scenario.closed.contains(resource.name) ? "stop" : task, 0)
                        .recordedAs("last_0");
        return resource.interval.isEmpty()
                ? List.of(last)
                : List.of(last, next(resource, "monitor", interval(resource)));
    }

    private static long interval(Resource resource) {
        return resource.interval.isEmpty()
                ? 0
                : Interval.parse(resource.interval).orElseThrow().millis();
    }

    private PastOperation failure(Resource resource, ScenarioCluster.Failure failure) {
        PastOperation failed =
                next(
                                resource,
                                failure.operation(),
                                failure.operation().equals("monitor") ? interval(resource) : 0)
                        .lastFailure()
                        .at(PRESENT - failure.ago());
        return switch (failure.exitCode()) {
            case "late" -> failed.rc(1, 0).status(TIMED_OUT);
            case "nothing" -> failed.rc(1, 0).status(NOT_CONNECTED);
            default -> failed.rc(Integer.parseInt(failure.exitCode()), 0);
        };
    }

    private Optional<PastOperation> migrationHalf(
            Resource resource, String node, ScenarioCluster.Migration move) {
        if (move.from().equals(node)) {
            var note =
                    move.times() > 0
                            ? new AnnotatedStepNumber.Note.MigrationFailures(move.times())
                            : AnnotatedStepNumber.Note.NONE;
            PastOperation departure =
                    next(resource, "migrate_to", 0)
                            .step(new AnnotatedStepNumber(call, note).encoded())
                            .rc(move.stage() == Stage.STRANDED ? 1 : 0, 0);
            if (move.stage() == Stage.COPYING) return Optional.of(departure.pending());
            String error = scenario.migrationErrors.get(resource.name);
            return Optional.of(error == null ? departure : departure.with("exit-reason", error));
        }
        boolean hasAnswered = move.stage() == Stage.ARRIVED || move.stage() == Stage.REJECTED;
        if (!hasAnswered || !move.to().equals(node)) return Optional.empty();
        return Optional.of(
                next(resource, "migrate_from", 0).rc(move.stage() == Stage.REJECTED ? 1 : 0, 0));
    }

    private List<PastOperation> changeCheck(Resource resource, ScenarioCluster.ChangeCheck check) {
        var note = new AnnotatedStepNumber.Note.ChangeCheck(check.times());
        PastOperation asked =
                next(resource, "monitor", 0)
                        .recordedAs("asked")
                        .step(new AnnotatedStepNumber(call, note).kept().encoded())
                        .with(
                                "op-digest",
                                ParameterDigest.either(new TreeMap<>(resource.changed)).current());
        if (check.exitCode().equals("nothing")) asked.rc(1, 0).status(TIMED_OUT);
        else asked.rc(Integer.parseInt(check.exitCode()), 0);
        Integer code = scenario.confirmations.get(resource.name);
        if (code == null) return List.of(asked);
        PastOperation confirmation =
                next(resource, "monitor", 30_001)
                        .step(new AnnotatedStepNumber(call, note).encoded())
                        .rc(code, 0);
        return List.of(asked, code == 0 ? confirmation : confirmation.lastFailure());
    }

    /// Returns a successful operation with the next call id.
    private PastOperation next(Resource resource, String task, long millis) {
        call++;
        return op(task).every(millis)
                .call(call)
                .step(call)
                .at(EARLIER)
                .with("crm_feature_set", FEATURE_SET)
                .with("op-digest", digest(resource, millis));
    }

    /// Only containers have parameters here.
    private String digest(Resource resource, long millis) {
        String text =
                " <parameters"
                        + (millis > 0 ? " CRM_meta_timeout=\"20000\"" : "")
                        + (isContainer(resource.name) ? CONTAINER : "")
                        + "/>\n";
        try {
            var md5 =
                    MessageDigest.getInstance("MD5").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(md5);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has MD5", impossible);
        }
    }
}
