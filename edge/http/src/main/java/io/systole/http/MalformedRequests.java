package io.systole.http;

import io.systole.http.Connectors.Kind;
import io.systole.http.api.Refusal;
import io.systole.http.json.Json;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/// Jetty's error handler for requests that are no valid HTTP. Jetty then closes the connection, so the response announces that.
final class MalformedRequests implements Request.Handler {
    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        var refusal =
                Refusal.of(
                        response.getStatus(),
                        "Malformed request",
                        "The path or a header can't be read, or is too long.");
        // The headers can't be read, so the request counts as not signed in.
        if (Connectors.kind(request.getConnectionMetaData().getConnector()) == Kind.TLS)
            refusal = refusal.withoutDetails();
        response.setStatus(refusal.problem().status());
        response.getHeaders()
                .put(HttpHeader.CONTENT_TYPE, "application/problem+json")
                .put(HttpHeader.CONNECTION, "close");
        Content.Sink.write(response, true, Json.line(refusal.problem()), callback);
        return true;
    }
}
