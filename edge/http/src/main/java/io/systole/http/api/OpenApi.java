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

/// Describes the routes to other programs, as OpenAPI 3.1.
final class OpenApi {
    private static final Pattern PART = Pattern.compile("\\{(\\w+)}");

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
            events.put(Event.name(event), api.schemas.given(Event.dataType(event)));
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
                    operation.put("requestBody", body("application/json", schemas.taken(type)));
            case Content.Text(var type) ->
                    operation.put("requestBody", body(type, Map.of("type", "string")));
        }
        operation.put("responses", responses(route));
        return operation;
    }

    private static List<Object> parameters(Route route) {
        var parameters = new ArrayList<Object>();
        for (var part = PART.matcher(route.path()); part.find(); )
            parameters.add(parameter(part.group(1), "path", true));
        for (String query : route.queries()) parameters.add(parameter(query, "query", false));
        return parameters;
    }

    private static Map<String, Object> parameter(String name, String place, boolean isRequired) {
        var parameter = new LinkedHashMap<String, Object>();
        parameter.put("name", name);
        parameter.put("in", place);
        parameter.put("required", isRequired);
        parameter.put("schema", Map.of("type", "string"));
        return parameter;
    }

    private static Map<String, Object> body(String type, Map<String, Object> schema) {
        var body = new LinkedHashMap<String, Object>();
        body.put("required", true);
        body.put("content", Map.of(type, Map.of("schema", schema)));
        return body;
    }

    private Map<String, Object> responses(Route route) {
        var responses = new LinkedHashMap<String, Object>();
        switch (route.gives()) {
            case Content.Nothing() ->
                    responses.put(
                            "2XX", Map.of("description", "Accepted. See the Location header"));
            case Content.Data(var type) ->
                    responses.put("200", response("application/json", schemas.given(type)));
            case Content.Text(var type) ->
                    responses.put("200", response(type, Map.of("type", "string")));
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

    private Map<String, Object> problem(String description) {
        return response(
                description, "application/problem+json", schemas.given(Refusal.Problem.class));
    }

    private static Map<String, Object> response(String type, Map<String, Object> schema) {
        return response("The answer", type, schema);
    }

    private static Map<String, Object> response(
            String description, String type, Map<String, Object> schema) {
        var response = new LinkedHashMap<String, Object>();
        response.put("description", description);
        response.put("content", Map.of(type, Map.of("schema", schema)));
        return response;
    }
}
