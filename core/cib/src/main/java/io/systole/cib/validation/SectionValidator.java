package io.systole.cib.validation;

import io.systole.cib.document.Element;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/// Checks that a CIB has a configuration, and that none of its sections appears twice.
final class SectionValidator {
    private static final Set<String> SINGLE =
            Set.of(
                    "configuration",
                    "status",
                    "crm_config",
                    "nodes",
                    "resources",
                    "constraints",
                    "fencing-topology",
                    "tags",
                    "rsc_defaults",
                    "op_defaults");

    /// If one of these sections appears twice, the reader uses the first. Any other repeated section counts as missing.
    private static final Set<String> FIRST_IS_USED =
            Set.of("configuration", "resources", "constraints");

    private SectionValidator() {}

    static void check(Element root, ProblemCollector problems) {
        Map<String, Element> first = new HashMap<>();
        if (root.child("configuration").isEmpty()) {
            problems.error(
                    root,
                    "cib: there is no <configuration>",
                    "No resources are configured.",
                    "Maybe this is only a part of a CIB.");
        }
        for (Element part : root.children()) {
            checkNotRepeated(part, first, problems);
            if (!part.is("configuration")) continue;
            for (Element section : part.children()) checkNotRepeated(section, first, problems);
        }
    }

    private static void checkNotRepeated(
            Element section, Map<String, Element> first, ProblemCollector problems) {
        if (!SINGLE.contains(section.name())) return;
        Element earlier = first.putIfAbsent(section.name(), section);
        if (earlier == null) return;
        problems.error(
                section,
                "<%s> appears twice, here and in line %d".formatted(section.name(), earlier.line()),
                FIRST_IS_USED.contains(section.name())
                        ? "This one is ignored."
                        : "Both are ignored.",
                "Put all of it into one.");
    }
}
