package io.systole.cib.validation;

import io.systole.cib.document.Element;
import io.systole.cib.status.HistoryEntry;
import io.systole.model.ExecutionStatus;
import io.systole.model.LenientParser;
import java.util.Set;

/// Validates the status section of a CIB, and warns about the invalid entries, which are ignored.
final class HistoryValidator {
    private static final String IGNORED = "It is ignored.";

    /// The operations whose status and exit code are checked.
    private static final Set<String> TASKS =
            Set.of(
                    "monitor",
                    "start",
                    "stop",
                    "promote",
                    "demote",
                    "migrate_to",
                    "migrate_from",
                    "asyncmon");

    private HistoryValidator() {}

    static void check(Element root, ProblemCollector problems) {
        root.visitChild(
                "status",
                element -> {
                    switch (element.name()) {
                        case "node_state", "lrm_resource", "ticket_state" -> {
                            if (element.id().isEmpty()) {
                                problems.warning(
                                        element,
                                        ElementLabel.kind(element) + ": the id is missing",
                                        IGNORED);
                            }
                        }
                        case "lrm_rsc_op" -> checkEntry(element, problems);
                        default -> {}
                    }
                });
    }

    private static void checkEntry(Element element, ProblemCollector problems) {
        String subject = ElementLabel.of(element);
        if (element.id().isEmpty())
            problems.warning(element, subject + ": the id is missing", IGNORED);
        String task = element.attribute("operation", "");
        if (task.isEmpty())
            problems.warning(element, subject + ": the operation is missing", IGNORED);
        if (!TASKS.contains(task)) return;
        var entry = new HistoryEntry(element.attributes());
        checkNumber(element, "op-status", problems);
        checkNumber(element, "rc-code", problems);
        if (isNumber(element, "op-status") && !isPossible(entry.status())) {
            problems.warning(
                    element,
                    "%s: there is no op-status %d".formatted(subject, entry.status()),
                    IGNORED);
        }
        if (isNumber(element, "rc-code") && (entry.exitCode() < 0 || entry.exitCode() > 255)) {
            problems.warning(
                    element,
                    "%s: there is no rc-code %d".formatted(subject, entry.exitCode()),
                    IGNORED);
        }
    }

    /// Whether a history entry may have this `op-status`. The scheduler ignores an entry that is recorded as cancelled.
    private static boolean isPossible(int status) {
        return ExecutionStatus.of(status).filter(it -> it != ExecutionStatus.CANCELLED).isPresent();
    }

    private static void checkNumber(Element element, String attribute, ProblemCollector problems) {
        if (isNumber(element, attribute)) return;
        String text = element.attribute(attribute, "");
        String what =
                text.isEmpty()
                        ? attribute + " is missing"
                        : attribute + " is not a number: '" + text + "'";
        problems.warning(element, ElementLabel.of(element) + ": " + what, IGNORED);
    }

    private static boolean isNumber(Element element, String attribute) {
        return element.attribute(attribute)
                .filter(text -> LenientParser.integer(text).isPresent())
                .isPresent();
    }
}
