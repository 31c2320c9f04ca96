package io.systole.cib.xml;

import io.systole.cib.document.Element;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds the sections of a CIB by name, at any depth. A section that appears more than once counts as missing.
final class SectionFinder {
    private static final Set<String> NAMES =
            Set.of("op_defaults", "rsc_defaults", "crm_config", "nodes", "tags", "status");

    private final Map<String, Element> found = new HashMap<>();
    private final Set<String> repeated = new HashSet<>();

    private SectionFinder() {}

    static SectionFinder of(Element root) {
        var sections = new SectionFinder();
        root.visit(element -> {
            if (NAMES.contains(element.name())
                    && sections.found.put(element.name(), element) != null) {
                sections.repeated.add(element.name());
            }
        });
        return sections;
    }

    Optional<Element> get(String name) {
        return repeated.contains(name) ? Optional.empty() : Optional.ofNullable(found.get(name));
    }
}
