package io.systole.scenarios;

import io.systole.model.Interval;
import io.systole.model.ParameterDigest;
import io.systole.model.StepNumber;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Writes the CIB of a scenario's cluster.
final class ScenarioClusterXml {
    private final ScenarioCluster cluster;
    private final StringBuilder out = new StringBuilder();
    private static final String CONTAINER =
            " allow_pull=\"true\" force_kill=\"false\" image=\"image\" monitor_cmd=\"/bin/true\""
                    + " mount_points=\"\" reuse=\"false\""
                    + " run_opts=\" --restart=no -e PCMK_stderr=1 -e PCMK_remote_port=3121 \"";
    private static final long PRESENT = 1_782_907_200;
    private static final long EARLIER = PRESENT - 7200;
    private int call;
    private long time = EARLIER;

    /// The step number of the next entry if it carries a note, otherwise 0.
    private int step;

    private long lastMove = EARLIER;

    ScenarioClusterXml(ScenarioCluster cluster) {
        this.cluster = cluster;
    }

    String write() {
        out.append(
                "<cib validate-with=\"pacemaker-3.10\" crm_feature_set=\"3.20.5\" have-quorum=\"%s\" dc-uuid=\"%s\">"
                        .formatted(cluster.quorum ? "1" : "0", cluster.nodes.getFirst()));
        out.append("<configuration><crm_config><cluster_property_set id=\"options\">");
        pairs("option", cluster.options);
        out.append("</cluster_property_set></crm_config><nodes>");
        cluster.nodes.forEach(this::node);
        out.append("</nodes><resources>");
        resources();
        out.append("</resources><constraints>");
        cluster.constraints.forEach(out::append);
        out.append("</constraints>");
        if (!cluster.operationDefaults.isEmpty()) {
            out.append("<op_defaults>");
            meta("op-defaults", cluster.operationDefaults);
            out.append("</op_defaults>");
        }
        if (!cluster.defaults.isEmpty()) {
            out.append("<rsc_defaults>");
            meta("defaults", cluster.defaults);
            out.append("</rsc_defaults>");
        }
        out.append("</configuration><status>");
        cluster.nodes.forEach(this::state);
        cluster.remotes.forEach(this::remoteState);
        return out.append("</status></cib>").toString();
    }

    static String attributes(Map<String, String> attributes) {
        return attributes.entrySet().stream()
                .map(entry -> " " + entry.getKey() + "=\"" + entry.getValue() + "\"")
                .collect(Collectors.joining());
    }

    private void pairs(String prefix, Map<String, String> pairs) {
        pairs.forEach((name, value) ->
                out.append(
                        "<nvpair id=\"%s-%s\" name=\"%s\" value=\"%s\"/>"
                                .formatted(prefix, name.replace("#", ""), name, value)));
    }

    private void meta(String id, Map<String, String> meta) {
        if (meta.isEmpty()) return;
        out.append("<meta_attributes id=\"").append(id).append("-meta\">");
        pairs(id, meta);
        out.append("</meta_attributes>");
    }

    private void node(String name) {
        out.append(
                "<node id=\"%s\" uname=\"%1$s\"><instance_attributes id=\"%1$s-attributes\">"
                        .formatted(name));
        pairs(name, cluster.attributes.getOrDefault(name, Map.of()));
        out.append("</instance_attributes>");
        memory(name);
        out.append("</node>");
    }

    private void memory(String name) {
        var amount = cluster.memory.get(name);
        if (amount == null) return;
        out.append("<utilization id=\"").append(name).append("-utilization\">");
        pairs(name + "-utilization", Map.of("memory", amount));
        out.append("</utilization>");
    }

    private void resources() {
        var inside =
                cluster.collectives.stream()
                        .flatMap(collective -> collective.members().stream())
                        .toList();
        cluster.resources.values().stream()
                .filter(resource -> !inside.contains(resource.name))
                .filter(resource -> !cluster.guests.contains(resource.name))
                .filter(resource -> !cluster.removed.contains(resource.name))
                .filter(resource -> !isContainer(resource.name))
                .forEach(this::primitive);
        cluster.collectives.stream()
                .filter(collective -> !inside.contains(collective.name()))
                .forEach(this::collective);
        cluster.bundles.forEach((name, containers) -> {
            out.append(
                    "<bundle id=\"%s\"><docker image=\"image\" replicas=\"%d\"/>"
                            .formatted(name, containers.size()));
            meta(name, cluster.bundleMeta);
            out.append("</bundle>");
        });
    }

    private boolean isContainer(String name) {
        return cluster.bundles.values().stream().anyMatch(containers -> containers.contains(name));
    }

    private void collective(ScenarioCluster.Collective collective) {
        out.append("<")
                .append(collective.kind())
                .append(" id=\"")
                .append(collective.name())
                .append("\">");
        meta(collective.name(), collective.meta());
        for (String member : collective.members()) {
            if (cluster.resources.containsKey(member)) primitive(resource(member));
            else
                cluster.collectives.stream()
                        .filter(other -> other.name().equals(member))
                        .forEach(this::collective);
        }
        out.append("</").append(collective.kind()).append(">");
    }

    private ScenarioCluster.Resource resource(String name) {
        return Optional.ofNullable(cluster.resources.get(name))
                .orElseThrow(() -> new IllegalArgumentException("there is no '" + name + "'"));
    }

    private void primitive(ScenarioCluster.Resource resource) {
        out.append("<primitive id=\"")
                .append(resource.name)
                .append("\" ")
                .append(resource.agent)
                .append(">");
        meta(resource.name, resource.meta);
        if (!resource.changed.isEmpty()) {
            out.append("<instance_attributes id=\"%s-parameters\">".formatted(resource.name));
            pairs(resource.name, resource.changed);
            out.append("</instance_attributes>");
        }
        if (!resource.needs.isEmpty()) {
            out.append("<utilization id=\"").append(resource.name).append("-needs\">");
            pairs(resource.name + "-needs", resource.needs);
            out.append("</utilization>");
        }
        if (!resource.interval.isEmpty()) {
            out.append(
                    "<operations><op id=\"%s-monitor\" name=\"monitor\" interval=\"%s\"/></operations>"
                            .formatted(resource.name, resource.interval));
        }
        memory(resource.name);
        out.append("</primitive>");
    }

    private void state(String node) {
        boolean gone = cluster.lost.contains(node) || cluster.offline.contains(node);
        String expected = cluster.offline.contains(node) ? "down" : "member";
        String join = cluster.joining.contains(node) ? "pending" : expected;
        out.append(
                "<node_state id=\"%s\" uname=\"%1$s\" in_ccm=\"%s\" crmd=\"%s\" join=\"%s\" expected=\"%s\">"
                        .formatted(node, !gone, gone ? "offline" : "online", join, expected));
        out.append("<lrm id=\"%s\"><lrm_resources>".formatted(node));
        cluster.resources.values().forEach(resource -> history(resource, node));
        out.append("</lrm_resources></lrm></node_state>");
    }

    private void remoteState(String name) {
        out.append(
                "<node_state id=\"%s\" uname=\"%1$s\" remote_node=\"true\" in_ccm=\"true\" crmd=\"online\">"
                        .formatted(name));
        out.append("<lrm id=\"%s\"><lrm_resources>".formatted(name));
        cluster.resources.values().stream()
                .filter(resource -> !cluster.remotes.contains(resource.name))
                .forEach(resource -> history(resource, name));
        out.append("</lrm_resources></lrm></node_state>");
    }

    private void history(ScenarioCluster.Resource resource, String node) {
        if (resource.unknown || cluster.forgotten.contains(resource.name + "@" + node)) return;
        out.append("<lrm_resource id=\"")
                .append(resource.name)
                .append("\" ")
                .append(agentInHistory(resource))
                .append(">");
        if (node.equals(cluster.starting.get(resource.name))) {
            pendingStart(resource, node);
        } else if (resource.places.contains(node)) {
            String last = resource.promotedOn.contains(node) ? "promote" : "start";
            if (cluster.closed.contains(resource.name)) last = "stop";
            entry(resource, resource.name + "_last_0", last, node, 0, 0, 0, "");
            if (!resource.interval.isEmpty()) {
                long millis = Interval.parse(resource.interval).orElseThrow().millis();
                entry(
                        resource,
                        resource.name + "_monitor_" + millis,
                        "monitor",
                        node,
                        millis,
                        0,
                        0,
                        "");
            }
        } else {
            entry(resource, resource.name + "_last_0", "monitor", node, 0, 7, 7, "");
        }
        for (var failure : cluster.failures) {
            boolean here = failure.resource().equals(resource.name) && failure.node().equals(node);
            if (!here) continue;
            boolean recurs = failure.operation().equals("monitor") && !resource.interval.isEmpty();
            long millis = recurs ? Interval.parse(resource.interval).orElseThrow().millis() : 0;
            boolean isLate = failure.exitCode().equals("late");
            boolean isUnanswered = isLate || failure.exitCode().equals("nothing");
            int from = out.length();
            time = PRESENT - failure.ago();
            entry(
                    resource,
                    resource.name + "_last_failure_0",
                    failure.operation(),
                    node,
                    millis,
                    isUnanswered ? 1 : Integer.parseInt(failure.exitCode()),
                    0,
                    "");
            time = EARLIER;
            if (isUnanswered)
                out.replace(from, out.length(), withStatus(out.substring(from), isLate ? 2 : 8));
        }
        for (var move : cluster.migrations)
            if (move.resource().equals(resource.name)) move(resource, node, move);
        for (var probe : cluster.probeResults) {
            if (!probe.resource().equals(resource.name) || !probe.node().equals(node)) continue;
            time = lastMove + 1;
            int exitCode = Integer.parseInt(probe.exitCode());
            entry(resource, resource.name + "_look", "monitor", node, 0, exitCode, exitCode, "");
            time = EARLIER;
        }
        for (var check : cluster.changeChecks)
            if (check.resource().equals(resource.name) && check.node().equals(node))
                changeCheck(resource, check);
        out.append("</lrm_resource>");
    }

    private void changeCheck(ScenarioCluster.Resource resource, ScenarioCluster.ChangeCheck check) {
        boolean timedOut = check.exitCode().equals("nothing");
        int from = out.length();
        step =
                new StepNumber(call + 1, new StepNumber.Note.ChangeCheck(check.times()))
                        .kept()
                        .encoded();
        entry(
                resource,
                resource.name + "_asked",
                "monitor",
                check.node(),
                0,
                timedOut ? 1 : Integer.parseInt(check.exitCode()),
                0,
                "");
        step = 0;
        String entry =
                out.substring(from)
                        .replace(
                                digest(resource, 0),
                                ParameterDigest.either(new TreeMap<>(resource.changed)).current());
        out.replace(
                from,
                out.length(),
                timedOut ? entry.replace("op-status=\"0\"", "op-status=\"2\"") : entry);
        Integer confirmed = cluster.confirmations.get(resource.name);
        if (confirmed == null) return;
        step = new StepNumber(call + 1, new StepNumber.Note.ChangeCheck(check.times())).encoded();
        entry(
                resource,
                resource.name + (confirmed == 0 ? "_monitor_30001" : "_last_failure_0"),
                "monitor",
                check.node(),
                30_001,
                confirmed,
                0,
                "");
        step = 0;
    }

    private String agentInHistory(ScenarioCluster.Resource resource) {
        String former = cluster.formerAgents.get(resource.name);
        return former == null
                ? resource.agent
                : resource.agent.replaceFirst("type=\"[^\"]*\"", "type=\"" + former + "\"");
    }

    private void move(
            ScenarioCluster.Resource resource, String node, ScenarioCluster.Migration move) {
        time = PRESENT - move.ago();
        lastMove = time;
        String id = resource.name + "_migrate_to_0";
        String ways =
                " migrate_source=\"%s\" migrate_target=\"%s\"".formatted(move.from(), move.to());
        if (move.from().equals(node)) {
            int exitCode = move.stage() == ScenarioCluster.Stage.STRANDED ? 1 : 0;
            var note =
                    move.times() > 0
                            ? new StepNumber.Note.MigrationFailures(move.times())
                            : StepNumber.Note.NONE;
            step = new StepNumber(call + 1, note).encoded();
            entry(resource, id, "migrate_to", node, 0, exitCode, 0, ways);
            step = 0;
        }
        if (move.to().equals(node) && move.stage() == ScenarioCluster.Stage.ARRIVED)
            entry(resource, resource.name + "_migrate_from_0", "migrate_from", node, 0, 0, 0, ways);
        if (move.to().equals(node) && move.stage() == ScenarioCluster.Stage.REJECTED)
            entry(resource, resource.name + "_migrate_from_0", "migrate_from", node, 0, 1, 0, ways);
        time = EARLIER;
    }

    private static String withStatus(String entry, int status) {
        return entry.replace("\"0:1;", "\"%d:1;".formatted(status))
                .replace("op-status=\"0\"", "op-status=\"%d\"".formatted(status));
    }

    /// The agent has not returned yet.
    private void pendingStart(ScenarioCluster.Resource resource, String node) {
        int from = out.length();
        entry(resource, resource.name + "_last_0", "start", node, 0, 193, 0, "");
        String pending =
                out.substring(from)
                        .replace("0:193;", "-1:193;")
                        .replace("op-status=\"0\"", "op-status=\"-1\"")
                        .replaceFirst("call-id=\"[0-9]+\"", "call-id=\"-1\"");
        out.replace(from, out.length(), pending);
    }

    private void entry(
            ScenarioCluster.Resource resource,
            String id,
            String task,
            String node,
            long millis,
            int exitCode,
            int expected,
            String more) {
        call++;
        String key =
                (step == 0 ? call : step)
                        + ":1:"
                        + expected
                        + ":00000000-0000-0000-0000-000000000000";
        List<String> texts =
                new ArrayList<>(
                        List.of(
                                "id",
                                id,
                                "operation_key",
                                resource.name + "_" + task + "_" + millis,
                                "operation",
                                task,
                                "crm_feature_set",
                                "3.20.5",
                                "transition-key",
                                key,
                                "transition-magic",
                                "0:" + exitCode + ";" + key,
                                "on_node",
                                node,
                                "call-id",
                                Integer.toString(call),
                                "rc-code",
                                Integer.toString(exitCode),
                                "op-status",
                                "0",
                                "interval",
                                Long.toString(millis),
                                "last-rc-change",
                                Long.toString(time),
                                "op-digest",
                                digest(resource, millis)));
        out.append("<lrm_rsc_op");
        for (int i = 0; i < texts.size(); i += 2) {
            out.append(' ').append(texts.get(i)).append("=\"").append(texts.get(i + 1)).append('"');
        }
        out.append(more).append("/>");
    }

    /// Only containers have parameters here.
    private String digest(ScenarioCluster.Resource resource, long millis) {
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
