package io.systole.cli.dev;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cli.Promised;
import io.systole.http.json.Json;
import io.systole.http.json.JsonReader;
import io.systole.http.json.MalformedJson;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// A client that was written for the promised `openapi.json` still works. Names of schemas are no promise.
class PromisedApiTest {
    @Test
    void routesAndEventsKeepTheirParametersAndFields() throws Exception {
        String description = served("/v1/openapi.json");
        var promised = new Offers(Promised.text("openapi.json"));
        var offered = new Offers(description);
        Promised.assertKept(promised.all, offered.all);
        // Of a request that was possible before, nothing more is demanded.
        Promised.assertKept(
                offered.demands.stream()
                        .filter(demand -> promised.all.contains(demand.split(" needs ")[0]))
                        .toList(),
                promised.demands);
        Promised.renew("openapi.json", List.of(Json.line(JsonReader.read(description))));
    }

    @Test
    void metricsKeepTheirNamesTypesAndLabels() throws Exception {
        List<String> offered = metrics();
        Promised.assertKept(Promised.lines("metrics.txt"), offered);
        Promised.renew("metrics.txt", offered);
    }

    /// The types, and the series without their values.
    static List<String> metrics() throws Exception {
        return served("/metrics")
                .lines()
                .filter(line -> !line.startsWith("# HELP"))
                .map(line -> line.replaceFirst("version=\"[^\"]*\"", "version"))
                .map(line -> line.startsWith("#") ? line : line.replaceFirst(" \\S+$", ""))
                .toList();
    }

    static String served(String path) throws Exception {
        var dev =
                new DevSession(
                        Documents.read(Example.FOUNDING).root(),
                        "test",
                        new ClockSpeed.Times(1),
                        1,
                        Thread::sleep);
        try (var server = dev.serve(0);
                var in = URI.create(server.url()).resolve(path).toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    /// A description of the API, as single statements.
    private static final class Offers {
        final Set<String> all = new TreeSet<>();
        final Set<String> demands = new TreeSet<>();
        private final Map<?, ?> schemas;
        private final Set<String> entered = new HashSet<>();

        Offers(String description) throws MalformedJson {
            Object api = JsonReader.read(description);
            schemas = part(part(api, "components"), "schemas");
            Map<?, ?> paths = part(api, "paths");
            for (Object path : paths.keySet())
                part(paths, path).forEach((verb, route) -> route(verb + " " + path, map(route)));
            part(api, "x-events")
                    .forEach((name, data) -> value("event " + name + " ", map(data), false));
        }

        private void route(String name, Map<?, ?> route) {
            all.add(name);
            for (Object parameter : list(route.get("parameters")))
                all.add(name + " parameter " + map(parameter).get("name"));
            content(name + " takes ", route.get("requestBody"), true);
            part(route, "responses")
                    .forEach((code, answer) ->
                            content(name + " gives " + code + " ", answer, false));
        }

        private void content(String name, @Nullable Object body, boolean isTaken) {
            part(body, "content")
                    .forEach((type, content) ->
                            value(name + type + " ", part(content, "schema"), isTaken));
        }

        private void value(String name, Map<?, ?> schema, boolean isTaken) {
            if (schema.isEmpty()) return;
            if (schema.get("$ref") instanceof String reference) {
                if (!entered.add(reference)) return;
                value(
                        name,
                        part(schemas, reference.substring(reference.lastIndexOf('/') + 1)),
                        isTaken);
                entered.remove(reference);
                return;
            }
            all.add(name);
            all.add(name + " is " + schema.get("type"));
            for (Object word : list(schema.get("enum"))) all.add(name + " may be " + word);
            for (Object field : list(schema.get("required"))) {
                if (isTaken) demands.add(name + " needs " + field);
                else all.add(name + " always has " + field);
            }
            part(schema, "properties")
                    .forEach((field, type) -> value(name + "." + field, map(type), isTaken));
            value(name + "[]", part(schema, "items"), isTaken);
            value(name + ".*", part(schema, "additionalProperties"), isTaken);
        }

        private static Map<?, ?> part(@Nullable Object whole, Object name) {
            return map(map(whole).get(name));
        }

        private static Map<?, ?> map(@Nullable Object value) {
            return value instanceof Map<?, ?> map ? map : Map.of();
        }

        private static List<?> list(@Nullable Object value) {
            return value instanceof List<?> list ? list : List.of();
        }
    }
}
