package io.systole.cib.xml;

import io.systole.cib.Problem;
import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.model.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reads the schema version of a CIB (`validate-with`), and checks whether Systole supports it.
final class Schema {
    /// The newest `crm_feature_set` that Systole knows.
    private static final String NEWEST_FEATURES = "3.20.5";

    private static final String PREFIX = "pacemaker-";
    private static final String KNOWN_SCHEMAS =
            "The schemas are pacemaker-1.0 to 1.3, 2.0 to 2.10, 3.0 to 3.10, 4.0 and later, and none.";

    static final Version V3_0 = Version.parse("3.0");
    static final Version V4_0 = Version.parse("4.0");

    /// The elements that resources and constraints consist of. A newer schema may add another element. A CIB with such an element
    /// is refused, because skipping the element would stop the resources that it describes.
    private static final Set<String> KNOWN_ELEMENTS =
            Set.of(
                    ("resources primitive template group clone master bundle docker podman rkt network"
                                    + " port-mapping storage storage-mapping operations op meta_attributes instance_attributes"
                                    + " utilization nvpair rule expression date_expression date_spec duration rsc_expression"
                                    + " op_expression constraints rsc_location rsc_colocation rsc_order rsc_ticket"
                                    + " resource_set resource_ref lifetime description")
                            .split(" "));

    /// The last minor version of each major version that Pacemaker has released. Versions above 4.0 are accepted as newer
    /// than Systole, but a version in between, such as 2.11, does not exist.
    private static final Map<Integer, Integer> LAST_MINOR = Map.of(1, 3, 2, 10, 3, 10, 4, 0);

    private Schema() {}

    /// Returns the schema version. Empty if the CIB declares no schema, an unknown one, or `none`, which means no validation
    /// and no upgrade.
    static Optional<Version> of(Element root) {
        return root.attribute("validate-with")
                .filter(Schema::isAcceptedSchema)
                .map(Schema::version);
    }

    static List<Problem> problems(Element root, String file) {
        if (!root.is("cib")) {
            String what = "the root element is <" + root.name() + ">";
            return refusal(file, root, what, "A CIB begins with '<cib'.");
        }
        String schema = root.attributes().get("validate-with");
        if (schema == null)
            return refusal(file, root, "cib: 'validate-with' is missing", KNOWN_SCHEMAS);
        if (!schema.equals("none") && !isAcceptedSchema(schema)) {
            String what = "cib: there is no schema '" + schema + "' for 'validate-with'";
            return refusal(file, root, what, KNOWN_SCHEMAS);
        }
        Element it = isNewer(schema) ? unknownElement(root).orElse(null) : null;
        if (it != null) {
            String what =
                    "<%s> of the schema %s is unknown to Systole".formatted(it.name(), schema);
            return refusal(file, it, what, "Upgrade Systole.");
        }
        return List.of();
    }

    private static List<Problem> refusal(String file, Element at, String what, String advice) {
        return List.of(Problem.refusal(file, at.line(), what, advice));
    }

    static Optional<Problem> newerVersionWarning(Element root, String file) {
        String features = root.attribute("crm_feature_set", NEWEST_FEATURES);
        String schema = root.attribute("validate-with", "");
        String what;
        if (Version.parse(features).above(Version.parse(NEWEST_FEATURES)))
            what = "the feature set " + features + " is newer than " + NEWEST_FEATURES;
        else if (isNewer(schema)) what = "the schema " + schema + " is newer than pacemaker-4.0";
        else return Optional.empty();
        return Optional.of(
                new Problem(
                        file,
                        root.line(),
                        Problem.Severity.WARNING,
                        "cib: " + what + ", the newest that Systole knows",
                        "Settings that are new in it are ignored.",
                        "Upgrade Systole before you use them."));
    }

    private static Optional<Element> unknownElement(Element root) {
        return root.child("configuration").stream()
                .flatMap(it -> TreeEdit.withoutComments(it).children().stream())
                .filter(section -> section.is("resources") || section.is("constraints"))
                .flatMap(Element::selfAndDescendants)
                .filter(element -> !KNOWN_ELEMENTS.contains(element.name()))
                .findFirst();
    }

    private static boolean isNewer(String schema) {
        return isAcceptedSchema(schema) && version(schema).above(V4_0);
    }

    private static Version version(String schema) {
        return Version.parse(schema.substring(PREFIX.length()));
    }

    private static boolean isAcceptedSchema(String schema) {
        if (!schema.matches(PREFIX + "\\d{1,2}\\.\\d{1,2}")) return false;
        if (version(schema).above(V4_0)) return true;
        String[] parts = schema.substring(PREFIX.length()).split("\\.", 2);
        Integer last = LAST_MINOR.get(Integer.valueOf(parts[0]));
        return last != null && Integer.parseInt(parts[1]) <= last;
    }
}
