package io.systole.packages;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// Generates the file `THIRD-PARTY-NOTICES`: each third-party component with its licences, and then each distinct licence text.
final class Notices {
    private Notices() {}

    static String of(List<Component> components) {
        var notices =
                new StringBuilder(
                        """
                        Systole contains the following third-party software. This list is generated from sbom.cdx.json.
                        The texts that the components bring follow it; the file `copyright` has the licences of the others.

                        """);
        var owners = new LinkedHashMap<String, List<String>>();
        for (Component it : components) {
            if (it.isOurs()) continue;
            if (it.licences().isEmpty())
                throw new IllegalStateException(it.title() + " declares no licence");
            notices.append("%s\n    %s\n".formatted(it.title(), String.join(", ", it.licences())));
            it.website().ifPresent(url -> notices.append("    ").append(url).append('\n'));
            for (String text : it.texts())
                owners.computeIfAbsent(text, _ -> new ArrayList<>()).add(it.title());
        }
        owners.forEach((text, titles) ->
                notices.append(
                        "\n%s\n%s\n\n%s\n"
                                .formatted("=".repeat(79), String.join("\n", titles), text)));
        return notices.toString();
    }
}
