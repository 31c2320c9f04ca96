package io.systole.http.api;

import io.systole.http.api.Route.Access;
import io.systole.http.api.Route.Content;
import io.systole.http.feed.Event;
import io.systole.http.json.Json;
import io.systole.http.json.Schemas;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/// Generates the OpenAPI 3.1 description of the routes, for `/v1/openapi.json`.
final class OpenApi {
    /// Matches `{host}`, for example.
    private static final Pattern PATH_PARAMETER = Pattern.compile("\\{(\\w+)}");

    private static final Map<String, Object> TEXT = Map.of("type", "string");

    private record Parameter(String name, String in, boolean required, Object schema) {}

    private record Body(boolean required, Object content) {}

    private record Response(String description, Object content) {}

    private final Schemas schemas = new Schemas();

    private OpenApi() {}

    static String of(List<Route> routes) {
        var api = new OpenApi();
        var paths = new LinkedHashMap<String, Map<String, Object>>();
        for (Route route : routes)
            paths.computeIfAbsent(route.path(), _ -> new LinkedHashMap<>())
                    .put(route.verb().name().toLowerCase(Locale.ROOT), api.operation(route));
        var events = new LinkedHashMap<String, Object>();
        for (Class<?> event : Event.class.getPermittedSubclasses())
            events.put(Event.name(event), api.schemas.responseSchema(Event.dataType(event)));
        var description = new LinkedHashMap<String, Object>();
        description.put("openapi", "3.1.0");
        description.put("info", Map.of("title", "Systole", "version", "1"));
        description.put("paths", paths);
        description.put("components", Map.of("schemas", api.schemas.named()));
        description.put("x-events", events);
        return Json.line(description);
    }

    private Map<String, Object> operation(Route route) {
        var operation = new LinkedHashMap<String, Object>();
        operation.put("summary", route.summary());
        operation.put("x-access", route.access());
        operation.put("parameters", parameters(route));
        switch (route.takes()) {
            case Content.Nothing() -> {}
            case Content.Data(var type) ->
                    operation.put(
                            "requestBody",
                            new Body(
                                    true,
                                    content("application/json", schemas.requestSchema(type))));
            case Content.Text(var type) ->
                    operation.put("requestBody", new Body(true, content(type, TEXT)));
        }
        operation.put("responses", responses(route));
        return operation;
    }

    private static List<Object> parameters(Route route) {
        var parameters = new ArrayList<Object>();
        for (var part = PATH_PARAMETER.matcher(route.path()); part.find(); )
            parameters.add(new Parameter(part.group(1), "path", true, TEXT));
        for (String query : route.queries())
            parameters.add(new Parameter(query, "query", false, TEXT));
        return parameters;
    }

    private Map<String, Object> responses(Route route) {
        var responses = new LinkedHashMap<String, Object>();
        switch (route.gives()) {
            case Content.Nothing() ->
                    responses.put(
                            "2XX", Map.of("description", "Accepted. See the Location header"));
            case Content.Data(var type) ->
                    responses.put("200", answer("application/json", schemas.responseSchema(type)));
            case Content.Text(var type) -> responses.put("200", answer(type, TEXT));
        }
        responses.put("default", problem("What is wrong, and what to do about it"));
        if (route.access() == Access.OPERATORS)
            responses.put(
                    "409",
                    problem(
                            "It is not possible now. The type %s is for what would interrupt something that runs"
                                    .formatted(Refusal.WOULD_INTERRUPT)));
        if (route.access() != Access.EVERYBODY)
            responses.put("401", Map.of("description", "Nobody is signed in"));
        return responses;
    }

    private Response problem(String description) {
        return new Response(
                description,
                content("application/problem+json", schemas.responseSchema(Refusal.Problem.class)));
    }

    private static Response answer(String type, Map<String, Object> schema) {
        return new Response("The answer", content(type, schema));
    }

    private static Map<String, Object> content(String type, Map<String, Object> schema) {
        return Map.of(type, Map.of("schema", schema));
    }
}
