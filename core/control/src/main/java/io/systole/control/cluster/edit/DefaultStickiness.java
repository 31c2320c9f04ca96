package io.systole.control.cluster.edit;

import io.systole.cib.document.Element;

/// The `resource-stickiness` in the resource defaults. Without one, VMs move whenever a host returns.
public final class DefaultStickiness {
    public static final String USUAL = "100";
    private static final String NAME = "resource-stickiness";

    private DefaultStickiness() {}

    public static boolean isSet(Element document) {
        return CibValues.entries(document, "rsc_defaults")
                .flatMap(Element::selfAndDescendants)
                .anyMatch(it -> it.attribute("name", "").equals(NAME));
    }

    /// Returns the CIB with the usual stickiness, unless it has any.
    public static Element added(Element document) {
        if (isSet(document)) return document;
        var ids = CibValues.unusedIds(document);
        Element block =
                Element.of("meta_attributes", "id", ids.apply("rsc-options"))
                        .adding(
                                Element.of(
                                        "nvpair",
                                        "id",
                                        ids.apply("rsc-options-" + NAME),
                                        "name",
                                        NAME,
                                        "value",
                                        USUAL));
        return CibValues.changingSection(document, "rsc_defaults", it -> it.adding(block));
    }
}
