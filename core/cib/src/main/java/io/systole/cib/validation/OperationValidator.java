package io.systole.cib.validation;

import io.systole.cib.Problem.Severity;
import io.systole.cib.document.Element;
import io.systole.model.Interval;
import io.systole.model.LenientParser;
import java.util.HashMap;

/// Validates the `op` elements of a resource: interval, timeout, role and `on-fail`.
final class OperationValidator {
    static final AllowedValues ROLES =
            AllowedValues.of("Stopped", "Started", "Unpromoted", "Promoted")
                    .orLegacy("Slave", "Master");
    static final String IGNORED_IF_RECURRING = "The operation is ignored if it has an interval.";
    static final String INTERVAL_EXAMPLES = "Write 500ms, 20s, 5min, 2h or PT1M30S.";
    private static final String TIMEOUT_EXAMPLES = "Write 500ms, 20s, 5min or 2h.";
    private static final AllowedValues ON_FAIL =
            AllowedValues.of(
                            "ignore",
                            "block",
                            "stop",
                            "restart",
                            "restart-container",
                            "demote",
                            "migrate",
                            "standby",
                            "fence")
                    .orLegacy("nothing", "default");

    private record NameAndInterval(String name, Interval interval) {}

    private OperationValidator() {}

    static void check(Element resource, ProblemCollector problems) {
        String subject = ElementLabel.of(resource);
        var seen = new HashMap<NameAndInterval, Element>();
        for (Element op : resource.grandchildren("operations", "op").toList()) {
            checkOperation(op, subject, problems);
            var key =
                    new NameAndInterval(
                            op.attribute("name", ""),
                            op.attribute("interval")
                                    .flatMap(Interval::parse)
                                    .orElse(Interval.ONCE));
            Element earlier = seen.putIfAbsent(key, op);
            if (earlier == null || key.name().isEmpty()) continue;
            problems.warning(
                    op,
                    "%s: there is another %s with the same interval in line %d"
                            .formatted(subject, key.name(), earlier.line()),
                    key.interval().isRecurring() ? "Both are ignored." : ElementLabel.ignored(op),
                    "Give one of them another interval.");
        }
    }

    private static void checkOperation(Element op, String resource, ProblemCollector problems) {
        String name = op.attribute("name", "");
        String subject = resource + ", operation '" + (name.isEmpty() ? op.id() : name) + "'";
        if (name.isEmpty())
            problems.error(op, subject + ": the name is missing", ElementLabel.ignored(op));
        String interval = op.attributes().get("interval");
        if (interval != null && Interval.parse(interval).isEmpty())
            problems.error(
                    op,
                    subject + ": the interval is '" + interval + "'",
                    "The interval is ignored, so the operation does not recur.",
                    INTERVAL_EXAMPLES);
        String timeout = op.attributes().get("timeout");
        if (timeout != null && !isTimeout(timeout))
            problems.warning(
                    op,
                    subject + ": the timeout is '" + timeout + "'",
                    "20s is used instead.",
                    TIMEOUT_EXAMPLES);
        Setting.of(op, subject, "role")
                .ifPresent(it -> problems.oneOf(Severity.ERROR, it, ROLES, IGNORED_IF_RECURRING));
        Setting.of(op, subject, "on-fail")
                .ifPresent(it -> problems.oneOf(Severity.WARNING, it, ON_FAIL, "It is ignored."));
        Setting.of(op, subject, "enabled")
                .ifPresent(it -> problems.bool(Severity.WARNING, it, "It is ignored."));
    }

    /// Whether the text is a number with an optional unit. Unlike an interval, a timeout can't be an ISO 8601 duration
    /// (`PT20S`).
    private static boolean isTimeout(String text) {
        return !text.startsWith("P")
                && LenientParser.integer(text).isPresent()
                && Interval.parse(text).isPresent();
    }
}
