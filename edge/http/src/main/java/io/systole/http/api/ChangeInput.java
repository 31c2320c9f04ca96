package io.systole.http.api;

import io.systole.model.XmlText;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Refuses a change whose request has something that its route would ignore or misread. For example, a stop with
/// `?accept_outages=false` would otherwise stop the VM that it was meant to protect.
public final class ChangeInput {
    private static final Set<String> TEXTS = Set.of(Route.REASON, "host");

    private ChangeInput() {}

    /// @param query the values of each query parameter
    /// @throws Refusal with the status 400
    public static void check(Route route, Map<String, List<String>> query, ApiRequest call) {
        query.forEach((name, values) -> {
            if (!route.queries().contains(name))
                throw refusal(
                        "This change has no parameter '%s', only %s."
                                .formatted(name, String.join(", ", route.queries())));
            if (values.size() > 1) throw refusal("'%s' is given more than once.".formatted(name));
            String value = String.join("", values);
            if (TEXTS.contains(name)) checkText("'" + name + "'", value);
            else if (!value.matches("true|false"))
                throw refusal("'%s' must be 'true' or 'false'.".formatted(name));
        });
        if (route.takes() instanceof Route.Content.Nothing
                && !call.body().matches("\\s*(\\{\\s*})?\\s*"))
            throw refusal("This change takes no body. Its options are query parameters.");
    }

    /// Returns the parsed body of a change, if the CIB can hold its texts.
    static <B extends Record> B checked(B body) {
        checkText("The body", body.toString());
        return body;
    }

    private static void checkText(String subject, String text) {
        XmlText.obstacle(text)
                .ifPresent(it -> {
                    throw refusal(subject + " " + it + ".");
                });
    }

    private static Refusal refusal(String detail) {
        return Refusal.of(
                400,
                "Malformed request",
                detail,
                "Nothing was changed. /v1/openapi.json describes what is expected.");
    }
}
