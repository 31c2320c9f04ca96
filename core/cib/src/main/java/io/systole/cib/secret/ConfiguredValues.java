package io.systole.cib.secret;

import io.systole.cib.document.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/// Lists or rewrites all attribute values and comments in the configuration section of a CIB. Used to find and mask secrets.
public final class ConfiguredValues {
    /// The location of a value, which stays the same across versions of the CIB.
    ///
    /// @param id the id of the element, or of its nearest ancestor that has one
    /// @param name the name of the `nvpair`, or else of the attribute
    public record Place(String element, String id, String name) {}

    private ConfiguredValues() {}

    public static Map<Place, String> of(Element document) {
        var values = new LinkedHashMap<Place, String>();
        changed(
                document,
                (place, value) -> {
                    values.put(place, value);
                    return value;
                });
        return values;
    }

    /// Applies `change` to each value. Returns the same object if no value changes.
    public static Element changed(Element document, BiFunction<Place, String, String> change) {
        return withChildren(
                document, child -> child.is("configuration") ? changed(child, "", change) : child);
    }

    private static Element changed(
            Element element, String ancestorId, BiFunction<Place, String, String> change) {
        String id = element.attribute("id", ancestorId);
        if (element.isComment()) {
            String text = change.apply(new Place(element.name(), id, "comment"), element.text());
            return text.equals(element.text()) ? element : Element.comment(text, element.line());
        }
        Element result = withChildren(element, child -> changed(child, id, change));
        for (var attribute : element.attributes().entrySet()) {
            String key = attribute.getKey();
            // These two attributes identify the place of a value, so they must not change.
            if (key.equals("id") || key.equals("name")) continue;
            String name = key.equals("value") ? element.attribute("name", key) : key;
            String value = change.apply(new Place(element.name(), id, name), attribute.getValue());
            if (!value.equals(attribute.getValue())) result = result.with(key, value);
        }
        return result;
    }

    private static Element withChildren(Element parent, UnaryOperator<Element> change) {
        List<Element> children = parent.children().stream().map(change).toList();
        return children.equals(parent.children()) ? parent : parent.withChildren(children);
    }
}
