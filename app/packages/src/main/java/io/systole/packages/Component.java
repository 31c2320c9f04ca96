package io.systole.packages;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// One component in the bill of materials of the packages: third-party software, or one of Systole's modules.
///
/// @param entry its JSON object in the CycloneDX format
/// @param texts the licences and notices that come with it
record Component(Map<?, ?> entry, List<String> texts) {
    /// Returns the entry for a component that Maven does not know of.
    static Map<String, Object> entry(
            String type, String name, String version, String purl, String licence, String website) {
        var entry = new LinkedHashMap<String, Object>();
        entry.put("type", type);
        entry.put("bom-ref", purl);
        entry.put("name", name);
        if (!version.isEmpty()) entry.put("version", version);
        entry.put("licenses", List.of(Map.of("expression", licence)));
        entry.put("purl", purl);
        entry.put(
                "externalReferences",
                List.of(new TreeMap<>(Map.of("type", "website", "url", website))));
        return entry;
    }

    static Stream<Map<?, ?>> objects(Map<?, ?> owner, String name) {
        return owner.get(name) instanceof List<?> list
                ? list.stream().map(it -> (Map<?, ?>) it)
                : Stream.empty();
    }

    static String text(Map<?, ?> owner, String name) {
        return owner.get(name) instanceof String text ? text : "";
    }

    boolean isOurs() {
        return text(entry, "group").equals("io.systole");
    }

    /// Returns the name and version, such as `picocli 4.7.7`.
    String title() {
        return (text(entry, "name") + " " + text(entry, "version")).strip();
    }

    List<String> licences() {
        return objects(entry, "licenses")
                .map(it ->
                        it.get("license") instanceof Map<?, ?> one
                                ? text(one, "id") + text(one, "name")
                                : text(it, "expression"))
                .toList();
    }

    Optional<String> website() {
        return objects(entry, "externalReferences")
                .filter(it -> text(it, "type").equals("website"))
                .map(it -> text(it, "url"))
                .findFirst();
    }
}
