package io.systole.cib.validation;

import io.systole.cib.Problem.Severity;
import io.systole.cib.document.Element;
import io.systole.model.Interval;
import io.systole.model.LenientParser;
import io.systole.model.MemoryAttributes;
import io.systole.model.PacemakerVersion;
import io.systole.model.Score;
import io.systole.model.SpellingSuggestion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Validates the names and values of the cluster options in a CIB.
final class ClusterOptionValidator {
    /// The values that an option accepts. `Any` is for known options whose value is not checked.
    private sealed interface Type {
        record Bool() implements Type {}

        record Time() implements Type {}

        record Numeric() implements Type {}

        record OneOf(AllowedValues words) implements Type {}

        record Percent() implements Type {}

        record Count() implements Type {}

        record Factor() implements Type {}

        record Any() implements Type {}
    }

    private static final String IGNORED = "The option is ignored.";
    private static final Map<String, Type> TYPES = new LinkedHashMap<>();

    static {
        for (String name :
                List.of(
                        "shutdown-lock",
                        "enable-acl",
                        "symmetric-cluster",
                        "maintenance-mode",
                        "start-failure-is-fatal",
                        "enable-startup-probes",
                        "fence-remote-without-quorum",
                        "fencing-enabled",
                        "stonith-enabled",
                        "have-watchdog",
                        "concurrent-fencing",
                        "startup-fencing",
                        "stop-all-resources",
                        "stop-removed-resources",
                        "stop-orphan-resources",
                        "cancel-removed-actions",
                        "stop-orphan-actions",
                        "remove-after-stop",
                        "is-managed-default")) {
            TYPES.put(name, new Type.Bool());
        }
        for (String name :
                List.of(
                        "dc-deadtime",
                        "cluster-recheck-interval",
                        "election-timeout",
                        "shutdown-escalation",
                        "join-integration-timeout",
                        "join-finalization-timeout",
                        "transition-delay",
                        "shutdown-lock-limit",
                        "fencing-timeout",
                        "stonith-timeout",
                        "priority-fencing-delay",
                        "node-pending-timeout",
                        "cluster-delay",
                        "crmd-integration-timeout",
                        "crmd-finalization-timeout",
                        "crmd-transition-delay",
                        "storage-wait",
                        "boot-time")) {
            TYPES.put(name, new Type.Time());
        }
        for (String name :
                List.of(
                        "fencing-max-attempts",
                        "stonith-max-attempts",
                        "node-action-limit",
                        "batch-limit",
                        "migration-limit",
                        "pe-error-series-max",
                        "pe-warn-series-max",
                        "pe-input-series-max",
                        "node-health-base",
                        "node-health-green",
                        "node-health-yellow",
                        "node-health-red",
                        "default-resource-stickiness")) {
            TYPES.put(name, new Type.Numeric());
        }
        oneOf("no-quorum-policy", "stop", "freeze", "ignore", "demote", "fence", "suicide");
        var action = new Type.OneOf(AllowedValues.of("reboot", "off").orLegacy("poweroff"));
        TYPES.put("fencing-action", action);
        TYPES.put("stonith-action", action);
        oneOf("fencing-reaction", "stop", "panic");
        oneOf("fence-reaction", "stop", "panic");
        oneOf(
                "node-health-strategy",
                "none",
                "migrate-on-red",
                "only-green",
                "progressive",
                "custom");
        oneOf("scheduling-policy", "pacemaker", "continuity");
        oneOf("balance", "off", "auto");
        TYPES.put("network-test", new Type.Bool());
        TYPES.put("start-limit", new Type.Count());
        TYPES.put(MemoryAttributes.OVERCOMMIT, new Type.Factor());
        TYPES.put("balance-cpu", new Type.Percent());
        TYPES.put("balance-memory", new Type.Percent());
        oneOf("placement-strategy", "default", "utilization", "minimal", "balanced");
        for (String name :
                List.of(
                        "dc-version",
                        "cluster-infrastructure",
                        "cluster-name",
                        "fencing-watchdog-timeout",
                        "stonith-watchdog-timeout",
                        "load-threshold",
                        "cluster-ipc-limit",
                        "last-lrm-refresh",
                        "expected-quorum-votes",
                        "default-action-timeout",
                        "no-quorum-panic",
                        "site-name",
                        "default-resource-failure-stickiness",
                        "default-migration-threshold",
                        "transition-idle-timeout",
                        "notification-agent",
                        "notification-recipient")) {
            TYPES.put(name, new Type.Any());
        }
    }

    private ClusterOptionValidator() {}

    private static void oneOf(String option, String... words) {
        TYPES.put(option, new Type.OneOf(AllowedValues.of(words)));
    }

    static void check(Element root, PacemakerVersion pacemaker, ProblemCollector problems) {
        var spelling = new SpellingSuggestion(TYPES.keySet());
        var section = root.grandchild("configuration", "crm_config");
        for (Element element : section.stream().flatMap(Element::selfAndDescendants).toList()) {
            if (element.is("cluster_property_set"))
                problems.score(Severity.WARNING, element, "score", "The score is ignored.");
            if (element.is("nvpair")) checkOption(element, pacemaker, spelling, problems);
        }
    }

    private static void checkOption(
            Element pair,
            PacemakerVersion pacemaker,
            SpellingSuggestion spelling,
            ProblemCollector problems) {
        var name = pair.attribute("name");
        var value = pair.attribute("value");
        // The value `#default` only unsets an option.
        if (name.isEmpty() || value.isEmpty() || value.get().equalsIgnoreCase("#default")) return;
        String old = pacemaker.nameInsteadOf(name.get()).orElse(null);
        if (old != null)
            problems.warning(
                    pair,
                    "Pacemaker %s has no cluster option '%s'"
                            .formatted(pacemaker.release(), name.get()),
                    IGNORED,
                    "There its name is '%s'.".formatted(old));
        // Old schemas spell options with underscores.
        Type type = TYPES.get(name.get().replace('_', '-'));
        if (type != null) checkValue(pair, name.get(), value.get(), type, problems);
        else {
            // Unknown options are allowed. Only those that look misspelled are reported.
            String near = spelling.nearest(name.get()).orElse(null);
            if (near != null)
                problems.warning(
                        pair,
                        "there is no cluster option '%s'".formatted(name.get()),
                        IGNORED,
                        "Maybe you mean '%s'.".formatted(near));
        }
    }

    private static void checkValue(
            Element pair, String name, String value, Type type, ProblemCollector problems) {
        String subject = "cluster option '" + name + "'";
        String isNot = subject + ": '" + value + "' is not ";
        switch (type) {
            case Type.Bool() ->
                    problems.bool(
                            Severity.WARNING,
                            new Setting(pair, subject, "the value", value),
                            IGNORED);
            case Type.OneOf(var words) ->
                    problems.oneOf(
                            Severity.WARNING,
                            new Setting(pair, subject, "value", value),
                            words,
                            IGNORED);
            case Type.Time() -> {
                if (Interval.parse(value).isEmpty()) {
                    problems.warning(
                            pair,
                            isNot + "a duration",
                            IGNORED,
                            OperationValidator.INTERVAL_EXAMPLES);
                }
            }
            case Type.Numeric() -> {
                if (Score.parse(value).isEmpty() && LenientParser.integer(value).isEmpty()) {
                    problems.warning(pair, isNot + "a number", IGNORED);
                }
            }
            case Type.Percent() -> {
                if (LenientParser.percent(value).isEmpty())
                    problems.warning(pair, isNot + "a number from 1 to 100", IGNORED);
            }
            case Type.Count() -> checkCount(pair, subject, problems);
            case Type.Factor() -> {
                if (MemoryAttributes.overcommit(value).isEmpty())
                    problems.warning(
                            pair,
                            isNot + "a factor from 0.5 to 10",
                            IGNORED,
                            "Write for example 1.5 to let guests have 150 % of a host's memory.");
            }
            case Type.Any() -> {}
        }
    }

    static void checkCount(Element pair, String subject, ProblemCollector problems) {
        String value = pair.attribute("value", "");
        if (!value.strip().matches("\\d{1,9}"))
            problems.warning(
                    pair,
                    subject + ": '" + value + "' is not a whole number",
                    "There is no limit.",
                    "Write for example 2, or 0 for no limit.");
    }
}
