package io.systole.http;

import io.javalin.http.Context;
import io.javalin.http.Cookie;
import io.javalin.http.SameSite;
import io.systole.http.WebUiFiles.WebUiFile;
import io.systole.http.api.ApiResponse;
import io.systole.http.feed.EventReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;

/// Writes an [ApiResponse] or a file of the web UI as an HTTP response.
final class ResponseWriter {
    private ResponseWriter() {}

    /// @param isAllowed tested before each part of an event stream
    static void send(Context context, ApiResponse answer, BooleanSupplier isAllowed)
            throws IOException, InterruptedException {
        context.header("Cache-Control", "no-store");
        switch (answer) {
            case ApiResponse.Data<?>(var json, var tag) -> {
                tag.ifPresent(it -> context.header("ETag", it));
                context.contentType("application/json")
                        .result(json.getBytes(StandardCharsets.UTF_8));
            }
            case ApiResponse.Text(var type, var text, var headers) -> {
                headers.forEach(context::header);
                context.contentType(type).result(text.getBytes(StandardCharsets.UTF_8));
            }
            case ApiResponse.Bytes(var content) -> {
                context.res().setContentType("application/octet-stream");
                content.writeTo(context.res().getOutputStream());
            }
            case ApiResponse.Accepted(var location) ->
                    context.status(202).header("Location", location);
            case ApiResponse.Done() -> context.status(204);
            case ApiResponse.Session(var token, var inner) -> {
                context.cookie(cookie(token, context.req().isSecure()));
                send(context, inner, isAllowed);
            }
            case ApiResponse.Events(var reader) -> send(context, reader, isAllowed);
        }
    }

    /// Returns a session cookie, which ends when the browser is closed.
    private static Cookie cookie(String token, boolean isSecure) {
        var cookie = new Cookie(CallerIdentifier.COOKIE, token);
        cookie.setPath("/");
        cookie.setHttpOnly(true);
        cookie.setSecure(isSecure);
        cookie.setSameSite(SameSite.STRICT);
        if (token.isEmpty()) cookie.setMaxAge(0);
        return cookie;
    }

    /// Streams events until the client disconnects, falls behind or loses its permission.
    private static void send(Context context, EventReader reader, BooleanSupplier isAllowed)
            throws IOException, InterruptedException {
        var response = context.res();
        response.setContentType("text/event-stream");
        var out = response.getOutputStream();
        try (reader) {
            for (var text = reader.next();
                    text.isPresent() && isAllowed.getAsBoolean();
                    text = reader.next()) {
                out.write(text.get().getBytes(StandardCharsets.UTF_8));
                out.flush();
            }
        }
    }

    static void send(Context context, WebUiFile file) {
        context.header("Cache-Control", "no-cache").header("ETag", file.tag());
        if (file.tag().equals(context.header("If-None-Match"))) context.status(304);
        else context.contentType(file.type()).result(file.content());
    }
}
