package io.systole.control.cluster.edit;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.secret.Secrets;
import io.systole.control.cluster.secret.Disclosure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Lists the differences between the configurations of two CIBs, a line for each setting: `node xen1: standby = on (was off)`.
public final class ConfigurationDifference {
    /// @param text the label that is shown, without the element that the setting belongs to
    private record Setting(String text, String name, String value) {}

    private final List<String> lines = new ArrayList<>();

    private final Secrets secrets;
    private final Disclosure disclosure;

    private ConfigurationDifference(Secrets secrets, Disclosure disclosure) {
        this.secrets = secrets;
        this.disclosure = disclosure;
    }

    /// Returns the differences, with secrets masked.
    public static List<String> between(Element before, Element after) {
        return between(before, after, Disclosure.MASKED);
    }

    public static List<String> between(Element before, Element after, Disclosure disclosure) {
        if (CibValues.hasSameConfiguration(before, after)) return List.of();
        var difference = new ConfigurationDifference(Secrets.of(before, after), disclosure);
        var old = elementsByLabel(before);
        var now = elementsByLabel(after);
        old.forEach((name, element) -> {
            if (!now.containsKey(name))
                difference.lines.add(name + " removed" + difference.summary(element));
        });
        now.forEach((name, element) -> difference.compare(name, old.get(name), element));
        // A value must not be able to forge or hide a line.
        return difference.lines.stream().map(it -> it.replaceAll("\\p{Cc}", " ")).toList();
    }

    /// Returns the nodes, resources, constraints and so on, by labels such as `node xen1`.
    private static Map<String, Element> elementsByLabel(Element document) {
        var elements = new LinkedHashMap<String, Element>();
        for (Element section :
                document.child("configuration").map(Element::children).orElse(List.of()))
            for (Element element : section.children()) {
                if (element.isComment()) continue;
                String name = element.attribute("uname", element.id());
                elements.put(element.name() + " " + name, element);
            }
        return elements;
    }

    private String shown(String name, String value) {
        return disclosure == Disclosure.SHOWN ? value : secrets.masked(name, value);
    }

    private String shown(Setting setting) {
        return shown(setting.name(), setting.value());
    }

    private String summary(Element element) {
        String attributes =
                element.attributes().entrySet().stream()
                        .filter(attribute -> !isName(attribute.getKey()))
                        .map(attribute ->
                                attribute.getKey()
                                        + "="
                                        + shown(attribute.getKey(), attribute.getValue()))
                        .collect(Collectors.joining(", "));
        return attributes.isEmpty() ? "" : " (" + attributes + ")";
    }

    private static boolean isName(String attribute) {
        return attribute.equals("id") || attribute.equals("uname");
    }

    private void compare(String name, @Nullable Element old, Element now) {
        if (old == null) {
            lines.add(name + " added" + summary(now));
            return;
        }
        if (TreeEdit.same(old, now)) return;
        var before = settings(old);
        var after = settings(now);
        before.forEach((place, setting) -> {
            if (!after.containsKey(place))
                lines.add(
                        "%s: %s removed (was %s)".formatted(name, setting.text(), shown(setting)));
        });
        after.forEach((place, setting) -> {
            Optional<Setting> earlier = Optional.ofNullable(before.get(place));
            if (earlier.filter(it -> it.value().equals(setting.value())).isPresent()) return;
            lines.add(
                    "%s: %s = %s%s"
                            .formatted(
                                    name,
                                    setting.text(),
                                    shown(setting),
                                    earlier.map(it -> " (was " + shown(it) + ")").orElse("")));
        });
    }

    private static Map<String, Setting> settings(Element element) {
        var settings = new LinkedHashMap<String, Setting>();
        collect(element, "", "", settings);
        return settings;
    }

    /// Adds the attributes and name-value pairs of an element and its descendants to `settings`.
    ///
    /// @param place the prefix of the settings' keys, by which the two configurations are matched. It identifies a pair by
    ///     its name, not by its id
    /// @param path  the prefix of the settings' labels in the output
    private static void collect(
            Element element, String place, String path, Map<String, Setting> settings) {
        if (element.is("nvpair") && element.attribute("name").isPresent()) {
            String name = element.attribute("name", "");
            settings.put(
                    place + "=" + name,
                    new Setting(path + name, name, element.attribute("value", "")));
            return;
        }
        element.attributes()
                .forEach((name, value) -> {
                    if (!isName(name))
                        settings.put(place + "@" + name, new Setting(path + name, name, value));
                });
        for (Element child : element.children()) {
            if (child.isComment()) continue;
            boolean isLeftOutOfLabel = child.is("nvpair") || child.name().endsWith("_attributes");
            collect(
                    child,
                    place + "/" + child.name() + " " + (child.is("nvpair") ? "" : child.id()),
                    isLeftOutOfLabel ? path : path + child.name() + " " + child.id() + " ",
                    settings);
        }
    }
}
