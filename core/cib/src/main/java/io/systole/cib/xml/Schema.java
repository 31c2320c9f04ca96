package io.systole.cib.xml;

import io.systole.cib.Problem;
import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.model.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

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
    private static final TreeMap<Integer, Integer> LAST_MINOR = new TreeMap<>();

    static {
        LAST_MINOR.put(1, 3);
        LAST_MINOR.put(2, 10);
        LAST_MINOR.put(3, 10);
        LAST_MINOR.put(4, 0);
    }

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
            return List.of(
                    Problem.refusal(
                            file,
                            root.line(),
                            "the root element is <" + root.name() + ">",
                            "A CIB begins with '<cib'."));
        }
        var problems = new ArrayList<Problem>();
        var schema = root.attribute("validate-with");
        if (schema.isEmpty()) {
            problems.add(
                    Problem.refusal(
                            file, root.line(), "cib: 'validate-with' is missing", KNOWN_SCHEMAS));
        } else if (!schema.get().equals("none") && !isAcceptedSchema(schema.get())) {
            problems.add(
                    Problem.refusal(
                            file,
                            root.line(),
                            "cib: there is no schema '" + schema.get() + "' for 'validate-with'",
                            KNOWN_SCHEMAS));
        }
        if (schema.filter(Schema::isNewer).isPresent())
            unknownElement(root)
                    .ifPresent(unknown ->
                            problems.add(
                                    Problem.refusal(
                                            file,
                                            unknown.line(),
                                            "<%s> of the schema %s is unknown to Systole"
                                                    .formatted(unknown.name(), schema.get()),
                                            "Upgrade Systole.")));
        return problems;
    }

    static Optional<Problem> newerVersionWarning(Element root, String file) {
        return root.attribute("crm_feature_set")
                .filter(features -> Version.parse(features).above(Version.parse(NEWEST_FEATURES)))
                .map(features ->
                        "the feature set " + features + " is newer than " + NEWEST_FEATURES)
                .or(() ->
                        root.attribute("validate-with")
                                .filter(Schema::isNewer)
                                .map(schema ->
                                        "the schema " + schema + " is newer than pacemaker-4.0"))
                .map(what ->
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
