package io.systole.http.json;

import io.systole.model.NodeName;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Generates the JSON Schema of records for the OpenAPI description, matching how [Json] writes and [RecordReader] reads them.
public final class Schemas {
    private final Map<String, Object> named = new TreeMap<>();

    /// Returns the schemas of all records that were referred to, by name.
    public Map<String, Object> named() {
        return named;
    }

    /// Returns a reference to the schema of a request body, in which lists, maps and booleans are optional, too.
    public Map<String, Object> requestSchema(Class<?> type) {
        return reference(type, Schemas::isOptionalInRequest);
    }

    /// Returns a reference to the schema of a response body.
    public Map<String, Object> responseSchema(Class<?> type) {
        return reference(type, Schemas::isOptional);
    }

    private Map<String, Object> reference(Class<?> type, Predicate<Class<?>> mayBeLeftOut) {
        String name = name(type);
        if (!named.containsKey(name)) {
            // The placeholder ends the recursion for a record that refers to itself.
            named.put(name, Map.of());
            named.put(name, object(type, mayBeLeftOut));
        }
        return Map.of("$ref", "#/components/schemas/" + name);
    }

    /// Names `HostStatus.Blocker` as `HostStatusBlocker`, because simple names are not unique.
    private static String name(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return (outer == null ? "" : name(outer)) + type.getSimpleName();
    }

    private Map<String, Object> object(Class<?> type, Predicate<Class<?>> mayBeLeftOut) {
        var properties = new LinkedHashMap<String, Object>();
        var required = new ArrayList<String>();
        for (RecordComponent component : type.getRecordComponents()) {
            properties.put(Json.name(component), schema(component.getGenericType(), mayBeLeftOut));
            if (!mayBeLeftOut.test(component.getType())) required.add(Json.name(component));
        }
        SequencedMap<String, Object> schema = new LinkedHashMap<>();
        schema.put("type", "object");
        schema.put("properties", properties);
        if (!required.isEmpty()) schema.put("required", required);
        return schema;
    }

    private static boolean isOptional(Class<?> type) {
        return type == Optional.class || type == OptionalLong.class;
    }

    private static boolean isOptionalInRequest(Class<?> type) {
        return isOptional(type) || type == List.class || type == Map.class || type == boolean.class;
    }

    private Map<String, Object> schema(Type type, Predicate<Class<?>> mayBeLeftOut) {
        if (type instanceof ParameterizedType it) {
            Type elementType = it.getActualTypeArguments()[it.getActualTypeArguments().length - 1];
            if (it.getRawType() == Optional.class) return schema(elementType, mayBeLeftOut);
            if (it.getRawType() == List.class)
                return Map.of("type", "array", "items", schema(elementType, mayBeLeftOut));
            return Map.of(
                    "type", "object", "additionalProperties", schema(elementType, mayBeLeftOut));
        }
        return nonGenericSchema((Class<?>) type, mayBeLeftOut);
    }

    private Map<String, Object> nonGenericSchema(Class<?> type, Predicate<Class<?>> mayBeLeftOut) {
        if (type == String.class || type == NodeName.class) return Map.of("type", "string");
        if (type == Instant.class) return Map.of("type", "string", "format", "date-time");
        if (type == boolean.class || type == Boolean.class) return Map.of("type", "boolean");
        if (type == double.class || type == Double.class) return Map.of("type", "number");
        List<String> words = List.copyOf(Json.constants(type).keySet());
        if (!words.isEmpty()) return Map.of("type", "string", "enum", words);
        if (type.isRecord()) return reference(type, mayBeLeftOut);
        return Map.of("type", "integer");
    }
}
