package io.systole.http.json;

import io.systole.control.cluster.edit.NameLookup;
import io.systole.model.NodeName;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Deserializes JSON objects into records, and explains what is wrong if an object does not fit its record.
///
/// Lists, maps, booleans and optional members may be left out.
public final class RecordReader {
    /// Whether a member that the record does not have is an error.
    private final boolean isStrict;

    private RecordReader(boolean isStrict) {
        this.isStrict = isStrict;
    }

    public static <R extends Record> R read(String json, Class<R> type) throws MalformedJson {
        return new RecordReader(/* isStrict= */ true)
                .record(JsonReader.read(json), type, "The body");
    }

    /// Like [#read], but ignores the members that the record does not have.
    public static <R extends Record> R readPart(String json, Class<R> type) throws MalformedJson {
        return new RecordReader(/* isStrict= */ false)
                .record(JsonReader.read(json), type, "The body");
    }

    /// @param subject the value's name in error messages, beginning with a capital letter
    private <R extends Record> R record(Object value, Class<R> type, String subject)
            throws MalformedJson {
        if (!(value instanceof Map<?, ?> members))
            throw new MalformedJson(subject + " must be an object.");
        RecordComponent[] components = type.getRecordComponents();
        List<String> known = Arrays.stream(components).map(Json::name).toList();
        for (Object name : members.keySet())
            if (isStrict && !known.contains(name))
                throw new MalformedJson(
                        "There is no member '%s'. %s"
                                .formatted(
                                        name,
                                        NameLookup.guess(
                                                name.toString(), known, NameLookup.all(known))));
        var arguments = new Object[components.length];
        for (int i = 0; i < components.length; i++)
            arguments[i] =
                    value(members.get(known.get(i)), components[i].getGenericType(), known.get(i));
        return create(type, components, arguments);
    }

    private static <R extends Record> R create(
            Class<R> type, RecordComponent[] components, Object... arguments) {
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        try {
            var constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(type + " can't be made", impossible);
        }
    }

    private Object value(@Nullable Object value, Type type, String name) throws MalformedJson {
        if (type instanceof ParameterizedType it) {
            Type elementType = it.getActualTypeArguments()[it.getActualTypeArguments().length - 1];
            if (it.getRawType() == Optional.class)
                return value == null
                        ? Optional.empty()
                        : Optional.of(value(value, elementType, name));
            if (it.getRawType() == List.class) return list(value, elementType, name);
            if (it.getRawType() == Map.class) return map(value, elementType, name);
        }
        if (type == OptionalLong.class)
            return value == null ? OptionalLong.empty() : OptionalLong.of(integer(value, name));
        if (type == boolean.class && value == null) return false;
        if (value == null) throw new MalformedJson("'%s' is missing.".formatted(name));
        return nonGenericValue(value, (Class<?>) type, name);
    }

    private Object nonGenericValue(Object value, Class<?> type, String name) throws MalformedJson {
        // A NodeName is a record, but its JSON form is a string.
        if (type.isRecord() && type != NodeName.class)
            return record(value, type.asSubclass(Record.class), "'" + name + "'");
        if (type == boolean.class || type == Boolean.class) {
            if (value instanceof Boolean) return value;
            throw new MalformedJson("'%s' must be true or false.".formatted(name));
        }
        if (type == double.class || type == Double.class) return number(value, name).doubleValue();
        if (type == long.class || type == Long.class) return integer(value, name);
        if (type == int.class || type == Integer.class) {
            long integer = integer(value, name);
            if (integer != (int) integer) throw outOfRange(name);
            return (int) integer;
        }
        if (!(value instanceof String text))
            throw new MalformedJson("'%s' must be a text.".formatted(name));
        if (type == String.class) return text;
        if (type == NodeName.class) return new NodeName(text);
        if (type == Instant.class) return time(text, name);
        return constant(text, type, name);
    }

    private static Number number(Object value, String name) throws MalformedJson {
        if (value instanceof Number number) return number;
        throw new MalformedJson("'%s' must be a number.".formatted(name));
    }

    /// Returns the number without its fraction.
    private static long integer(Object value, String name) throws MalformedJson {
        Number number = number(value, name);
        if (Math.abs(number.doubleValue()) > (double) Long.MAX_VALUE) throw outOfRange(name);
        return number.longValue();
    }

    private static MalformedJson outOfRange(String name) {
        return new MalformedJson("'%s' is out of range.".formatted(name));
    }

    private static Instant time(String text, String name) throws MalformedJson {
        try {
            return Instant.parse(text);
        } catch (DateTimeException failure) {
            throw new MalformedJson("'%s' must be a time as 2026-12-17T08:00:00Z.".formatted(name));
        }
    }

    private static Object constant(String text, Class<?> type, String name) throws MalformedJson {
        var constants = Json.constants(type);
        if (constants.isEmpty()) throw new IllegalStateException(type + " can't be read from JSON");
        Object constant = constants.get(text);
        if (constant != null) return constant;
        throw new MalformedJson(
                "'%s' must be one of: %s.".formatted(name, String.join(", ", constants.keySet())));
    }

    private List<Object> list(@Nullable Object value, Type elementType, String name)
            throws MalformedJson {
        if (value == null) return List.of();
        if (!(value instanceof List<?> items))
            throw new MalformedJson("'%s' must be a list.".formatted(name));
        var read = new ArrayList<Object>();
        for (Object item : items) read.add(value(item, elementType, name));
        return List.copyOf(read);
    }

    private Map<String, Object> map(@Nullable Object value, Type elementType, String name)
            throws MalformedJson {
        if (value == null) return Map.of();
        if (!(value instanceof Map<?, ?> members))
            throw new MalformedJson("'%s' must be an object.".formatted(name));
        var read = new LinkedHashMap<String, Object>();
        for (var member : members.entrySet())
            read.put(member.getKey().toString(), value(member.getValue(), elementType, name));
        return Collections.unmodifiableMap(read);
    }
}
