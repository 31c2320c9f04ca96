package io.systole.http.json;

import io.systole.control.assessment.status.PlacedResource;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.io.StringWriter;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;

/// Writes records, maps, lists, strings, numbers and booleans as JSON, with Jackson's generators.
///
/// A record is an object with a member for each component. An empty `Optional` leaves its member out.
public final class Json {
    private static final JsonFactory FACTORY = new JsonFactory();

    private static final class Indented extends ObjectWriteContext.Base {
        @Override
        public PrettyPrinter getPrettyPrinter() {
            var separators =
                    Separators.createDefaultInstance()
                            .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                            .withObjectEmptySeparator("");
            return new DefaultPrettyPrinter(separators).withArrayIndenter(new DefaultIndenter());
        }
    }

    private Json() {}

    /// Returns JSON indented by two spaces, with each list of scalars on one line.
    public static String write(Object value) {
        return write(value, FACTORY, new Indented()) + "\n";
    }

    /// Returns JSON on one line, for programs.
    public static String line(Object value) {
        return write(value, FACTORY, ObjectWriteContext.empty());
    }

    /// Writes the value in any of Jackson's formats, such as YAML.
    public static String write(Object value, TokenStreamFactory format, ObjectWriteContext layout) {
        var text = new StringWriter();
        try (JsonGenerator out = format.createGenerator(layout, text)) {
            write(value, out);
        }
        return text.toString();
    }

    private static void write(Object value, JsonGenerator out) {
        switch (value) {
            case NodeName name -> out.writeString(name.value());
            case Enum<?> constant -> out.writeString(word(constant));
            case Boolean flag -> out.writeBoolean(flag);
            case Double number -> out.writeNumber(number);
            case Number number -> out.writeNumber(number.longValue());
            case Record whole -> write(members(whole), out);
            case Map<?, ?> map -> {
                out.writeStartObject();
                map.forEach((name, it) -> member(name.toString(), it, out));
                out.writeEndObject();
            }
            // A list of scalars stays on one line. `List.toString` gives `[a, b]`, which is valid
            // JSON.
            case Collection<?> list
                    when out.getPrettyPrinter() != null
                            && list.stream().noneMatch(Json::isComposite) ->
                    out.writeRawValue(list.stream().map(Json::line).toList().toString());
            case Collection<?> list -> {
                out.writeStartArray();
                list.forEach(it -> write(it, out));
                out.writeEndArray();
            }
            default -> out.writeString(value.toString());
        }
    }

    private static void member(String name, Object value, JsonGenerator out) {
        switch (value) {
            case Optional<?> maybe -> maybe.ifPresent(it -> member(name, it, out));
            case OptionalLong maybe -> maybe.ifPresent(it -> member(name, it, out));
            default -> write(value, out.writeName(name));
        }
    }

    /// Returns whether the value is written as an object or an array. A [NodeName] is a record, but is written as a string.
    private static boolean isComposite(Object it) {
        return it instanceof Record
                ? !(it instanceof NodeName)
                : it instanceof Map || it instanceof Collection;
    }

    /// Returns a component's name in JSON. It is the name in Java, unless the API has promised another.
    static String name(RecordComponent part) {
        return part.getDeclaringRecord() == PlacedResource.class && part.getName().equals("pins")
                ? "wishes"
                : part.getName();
    }

    public static Map<String, Object> members(Record whole) {
        var members = new LinkedHashMap<String, Object>();
        for (var part : whole.getClass().getRecordComponents()) {

            var accessor = part.getAccessor();
            accessor.setAccessible(true);
            try {
                members.put(name(part), accessor.invoke(whole));
            } catch (ReflectiveOperationException impossible) {
                throw new IllegalStateException(part + " can't be read", impossible);
            }
        }
        return members;
    }

    /// Returns the constants of an enum or of [Policy] by their names in JSON. The map is empty for any other type.
    static Map<String, Object> constants(Class<?> type) {
        var constants = new LinkedHashMap<String, Object>();
        if (type == Policy.class) Policy.values().forEach(it -> constants.put(it.toString(), it));
        if (type.isEnum())
            for (Object it : type.getEnumConstants()) constants.put(word((Enum<?>) it), it);
        return constants;
    }

    /// Converts `AT_RISK` to `at-risk`.
    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
