package io.systole.cli.render;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.systole.http.json.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Checks an output against `docs/reference/simulate.schema.json`. Unlike other validators, it objects to undocumented members.
record DocumentedTypes(Map<?, ?> types) {
    static DocumentedTypes read() throws IOException {
        String text =
                Files.readString(
                        Path.of(
                                System.getProperty("systole.home"),
                                "docs/reference/simulate.schema.json"));
        return new DocumentedTypes(
                part((Map<?, ?>) assertDoesNotThrow(() -> JsonReader.read(text)), "$defs"));
    }

    /// Returns the names of a type's members, and the values of its `kind`.
    List<String> words(String type) {
        Map<?, ?> members = part(part(types, type), "properties");
        return Stream.concat(
                        members.keySet().stream(),
                        list(part(members, "kind"), "anyOf").stream()
                                .map(it -> ((Map<?, ?>) it).get("const")))
                .map(String::valueOf)
                .toList();
    }

    /// What is wrong with a value; nothing, if it is as described.
    List<String> complaints(Object value, String type) {
        return check(value, part(types, type), type);
    }

    private List<String> check(Object value, Map<?, ?> schema, String path) {
        if (schema.get("$ref") instanceof String name)
            return check(value, part(types, name.replace("#/$defs/", "")), path);
        Object type = schema.get("type");
        if (value instanceof Map<?, ?> map && "object".equals(type))
            return checkObject(map, schema, path);
        if (value instanceof List<?> list && "array".equals(type))
            return list.stream()
                    .flatMap(it -> check(it, part(schema, "items"), path + "[]").stream())
                    .toList();
        boolean isRight =
                switch (String.valueOf(type)) {
                    case "string" -> value instanceof String;
                    case "integer" -> value instanceof Integer || value instanceof Long;
                    case "boolean" -> value instanceof Boolean;
                    default ->
                            list(schema, "anyOf").stream()
                                    .anyMatch(it -> check(value, (Map<?, ?>) it, path).isEmpty());
                };
        return isRight ? List.of() : List.of(path + " is not documented with this type");
    }

    private List<String> checkObject(Map<?, ?> object, Map<?, ?> schema, String path) {
        var found = new ArrayList<String>();
        Map<?, ?> members = part(schema, "properties");
        object.forEach((name, value) ->
                found.addAll(
                        check(
                                value,
                                members.isEmpty()
                                        ? part(schema, "additionalProperties")
                                        : part(members, name),
                                path + "." + name)));
        for (Object name : list(schema, "required"))
            if (!object.containsKey(name)) found.add(path + "." + name + " is missing");
        return found;
    }

    private static Map<?, ?> part(Map<?, ?> schema, Object name) {
        return schema.get(name) instanceof Map<?, ?> it ? it : Map.of();
    }

    private static List<?> list(Map<?, ?> schema, String name) {
        return schema.get(name) instanceof List<?> it ? it : List.of();
    }
}
