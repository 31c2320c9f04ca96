package io.systole.http.json;

import io.systole.model.Limits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;

/// Parses JSON into maps, lists, strings, numbers and booleans.
public final class JsonReader {
    /// Deeper than any record, and far from what would use up the stack.
    private static final int DEEPEST = Limits.JSON_DEPTH;

    private static final JsonFactory FACTORY =
            JsonFactory.builder()
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .streamReadConstraints(
                            StreamReadConstraints.builder()
                                    .maxNestingDepth(DEEPEST)
                                    .maxNumberLength(30)
                                    .build())
                    .build();

    private JsonReader() {}

    /// Parses one value. Members that are null are left out.
    public static Object read(String text) throws MalformedJson {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            Object value = value(parser, parser.nextToken());
            if (value == null) throw new MalformedJson("There is no value.");
            if (parser.nextToken() != null)
                throw new MalformedJson("There is more than one value.");
            return value;
        } catch (JacksonException broken) {
            throw new MalformedJson("This is no JSON: " + broken.getOriginalMessage());
        }
    }

    private static @Nullable Object value(JsonParser parser, @Nullable JsonToken token)
            throws MalformedJson {
        return switch (token) {
            case START_OBJECT -> object(parser);
            case START_ARRAY -> array(parser);
            case VALUE_STRING -> parser.getString();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getNumberValue();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case null, default -> null;
        };
    }

    private static Map<String, Object> object(JsonParser parser) throws MalformedJson {
        var members = new LinkedHashMap<String, Object>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            Object value = value(parser, parser.nextToken());
            if (value != null) members.put(name, value);
        }
        return members;
    }

    private static List<Object> array(JsonParser parser) throws MalformedJson {
        var items = new ArrayList<Object>();
        for (var token = parser.nextToken();
                token != JsonToken.END_ARRAY;
                token = parser.nextToken()) {
            Object item = value(parser, token);
            if (item == null) throw new MalformedJson("A list can't contain null.");
            items.add(item);
        }
        return items;
    }
}
