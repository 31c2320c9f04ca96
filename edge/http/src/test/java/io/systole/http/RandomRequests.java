package io.systole.http;

import io.systole.http.json.Json;
import io.systole.http.json.JsonReader;
import io.systole.http.json.MalformedJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/// Makes requests from the description of the API: right ones, and broken ones.
final class RandomRequests {
    private static final List<String> METHODS =
            List.of("GET", "POST", "PUT", "DELETE", "PATCH", "HEAD", "OPTIONS");

    private static final List<String> NAMES =
            List.of("kvm1", "kvm2", "kvm3", "db", "ldap", "admin-ip", "images-clone", "locking");

    private static final String NULL_BYTE = "%00";

    private static final List<String> NONSENSE =
            List.of(
                    "",
                    "-1",
                    NULL_BYTE,
                    "..%2f..%2fetc%2fpasswd",
                    "%F0%9F%90%AB",
                    "a%20b",
                    "null",
                    "%22%3E%3Cx");

    private static final List<String> TYPES =
            List.of(
                    "application/json",
                    "application/xml",
                    "text/plain",
                    "a",
                    "application/json; charset=x");

    /// @param path with a query
    record Sent(String method, String path, Map<String, String> headers, String body) {
        @Override
        public String toString() {
            String shown = body.length() > 300 ? body.substring(0, 300) + "…" : body;
            return method + " " + path + " " + headers + " " + shown;
        }
    }

    private record Operation(String method, String path, Map<?, ?> description) {}

    private final Random random;
    private final Map<?, ?> schemas;
    private final List<Operation> operations = new ArrayList<>();

    RandomRequests(String openApi, long seed) throws MalformedJson {
        random = new Random(seed);
        Object api = JsonReader.read(openApi);
        schemas = Parts.map(api, "components", "schemas");
        Parts.map(api, "paths")
                .forEach((path, methods) ->
                        ((Map<?, ?>) methods)
                                .forEach((method, description) ->
                                        operations.add(
                                                new Operation(
                                                        method.toString().toUpperCase(Locale.ROOT),
                                                        path.toString(),
                                                        (Map<?, ?>) description))));
    }

    private boolean rarely() {
        return random.nextInt(8) == 0;
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    Sent next() {
        Operation operation = any(operations);
        var headers = new HashMap<String, String>();
        String body = "";
        if (operation.description().get("requestBody") instanceof Map<?, ?> wanted) {
            var content = Parts.map(wanted, "content");
            String type = content.keySet().iterator().next().toString();
            headers.put("Content-Type", rarely() ? any(TYPES) : type);
            Object value = value(Parts.map(content, type, "schema"), 0);
            body = broken(type.contains("json") ? Json.line(value) : "<configuration/>");
        }
        if (rarely()) headers.put("If-Match", any(List.of("\"0.1\"", "*", "x")));
        if (rarely()) headers.put("Last-Event-ID", any(List.of("0.1.0", "é", "9".repeat(3000))));
        String method = rarely() ? any(METHODS) : operation.method();
        String path = path(operation);
        // Jetty refuses a null byte at the request line and closes the connection. A client that
        // is still sending a body may then lose the response.
        return new Sent(method, path, headers, path.contains(NULL_BYTE) ? "" : body);
    }

    private String path(Operation operation) {
        String path = operation.path();
        while (path.contains("{"))
            path = path.replaceFirst("\\{\\w+}", rarely() ? any(NONSENSE) : any(NAMES));
        if (rarely()) path += any(List.of("/", "/x", "//", "?stay=true&limit=5", "?limit=x"));
        else if (rarely()) path += "?from=2026-01-01T00:00:00Z&until=" + any(NONSENSE);
        return path;
    }

    private String broken(String body) {
        return switch (random.nextInt(16)) {
            case 0 -> body.substring(0, random.nextInt(body.length() + 1));
            case 1 -> "[".repeat(20_000);
            case 2 -> "{\"a\":".repeat(5_000);
            case 3 -> "<a>".repeat(5_000);
            case 4 -> "{\"hosts\":[\"" + "x".repeat(150_000) + "\"]}";
            case 5 -> body.replace('"', '\'');
            case 6 -> body + body;
            case 7 -> "9".repeat(5_000);
            default -> body;
        };
    }

    private Object value(Map<?, ?> schema, int depth) {
        if (rarely()) return any(List.of(1, true, "x", List.of(), Map.of()));
        if (schema.get("$ref") instanceof String reference)
            return value(
                    Parts.map(schemas, reference.substring(reference.lastIndexOf('/') + 1)), depth);
        if (schema.get("enum") instanceof List<?> words) return any(words);
        return switch (Parts.of(schema, "type").toString()) {
            case "object" -> object(schema, depth);
            case "array" -> List.of(value(Parts.map(schema, "items"), depth + 1), any(NAMES));
            case "boolean" -> random.nextBoolean();
            case "string" ->
                    "date-time".equals(schema.get("format")) ? "2026-01-05T10:00:00Z" : any(NAMES);
            default -> random.nextInt();
        };
    }

    private Object object(Map<?, ?> schema, int depth) {
        var members = new HashMap<String, Object>();
        if (schema.get("properties") instanceof Map<?, ?> properties)
            properties.forEach((name, property) -> {
                boolean isRequired =
                        schema.get("required") instanceof List<?> all && all.contains(name);
                if (isRequired ? !rarely() : random.nextInt(4) == 0)
                    members.put(name.toString(), value((Map<?, ?>) property, depth + 1));
            });
        else members.put(any(NAMES), any(NAMES));
        return members;
    }
}
