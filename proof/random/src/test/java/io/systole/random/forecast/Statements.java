package io.systole.random.forecast;

import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/// Reads the fates of VMs from each kind of answer. A VM that an answer does not name stays.
final class Statements {
    private static final Pattern MIGRATION = Pattern.compile("(?m)^ *(\\S+) migrates live from");
    private static final Pattern OUTAGE =
            Pattern.compile("(?m)^ *(\\S+) (?:stops on|is lost with) .*?( and stays down)?\\.?$");

    private Statements() {}

    /// The text of a command with `--plan`.
    static Map<String, Fate> ofText(String plan) {
        var fates = new TreeMap<String, Fate>();
        // What follows the fates is about fixes.
        String text = plan.split("(?m)^ *To (avoid|let) ", 2)[0];
        MIGRATION.matcher(text).results().forEach(it -> fates.put(it.group(1), Fate.MIGRATES));
        OUTAGE.matcher(text)
                .results()
                .forEach(it ->
                        fates.put(
                                it.group(1), it.group(2) == null ? Fate.RESTARTS : Fate.ENDS_DOWN));
        return fates;
    }

    /// The JSON of a plan.
    static Map<String, Fate> ofReport(JsonNode plan) {
        var fates = new TreeMap<String, Fate>();
        for (JsonNode step : plan.path("steps"))
            if (step.path("how").asString().equals("live"))
                fates.put(step.path("vm").asString(), Fate.MIGRATES);
        for (JsonNode outage : plan.path("outages"))
            fates.put(
                    outage.path("vm").asString(),
                    outage.hasNonNull("to") ? Fate.RESTARTS : Fate.ENDS_DOWN);
        return fates;
    }

    /// Returns the resources that the audit's trial interrupts; empty if it has made none.
    static Optional<List<String>> interruptedInAudit(
            JsonNode audit, String event, NodeName host, Policy policy) {
        return audit.path("trials")
                .valueStream()
                .filter(it ->
                        it.path("event").asString().equals(event)
                                && host.isSame(it.path("host").asString()))
                .filter(it -> it.path("policy").asString().equals(policy.toString()))
                .findFirst()
                .map(it -> it.path("interrupted").valueStream().map(JsonNode::asString).toList());
    }
}
