package io.systole.http;

import io.javalin.http.Context;
import io.systole.http.api.ApiRequest;
import io.systole.http.api.Refusal;
import io.systole.http.api.Route.Content;
import io.systole.http.api.User;
import io.systole.model.Limits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Adapts a Javalin request to [ApiRequest], and checks the type and length of its body.
///
/// @param expected the kind of body that the route takes
record JavalinRequest(Context context, Optional<User> caller, Content expected)
        implements ApiRequest {
    /// The length in bytes of the longest body that any route takes.
    static final int LONGEST_BODY = Limits.ofRequests(Runtime.getRuntime().maxMemory()).bytes();

    @Override
    public String address() {
        return context.ip();
    }

    @Override
    public String pathParameter(String name) {
        return context.pathParam(name);
    }

    @Override
    public Optional<String> query(String name) {
        return Optional.ofNullable(context.queryParam(name));
    }

    @Override
    public Optional<String> header(String name) {
        return Optional.ofNullable(context.header(name));
    }

    @Override
    public Optional<String> token() {
        return Optional.ofNullable(context.cookie(CallerIdentifier.COOKIE));
    }

    @Override
    public String body() {
        return switch (expected) {
            case Content.Nothing() -> read(Limits.JSON_REQUEST_BYTES);
            case Content.Data _ -> body("application/json", Limits.JSON_REQUEST_BYTES);
            case Content.Text(var type) -> body(type, LONGEST_BODY);
        };
    }

    /// Reads the body, and requires this content type. That protects against forged requests, because pages of other sites
    /// can't send the type without a CORS preflight.
    private String body(String type, int longest) {
        String given = header("Content-Type").orElse("").split(";", 2)[0];
        if (!given.strip().equalsIgnoreCase(type))
            throw Refusal.of(415, "Wrong type", "The body must be of the type " + type + ".");
        return read(longest);
    }

    private String read(int longest) {
        byte[] bytes;
        try {
            bytes = context.bodyInputStream().readNBytes(longest + 1);
        } catch (IOException unreadable) {
            throw Refusal.malformed("The body can't be read.");
        }
        if (bytes.length > longest)
            throw Refusal.of(
                    413, "Too long", "The body is longer than %d bytes.".formatted(longest));
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException otherEncoding) {
            throw Refusal.malformed("The body is not in UTF-8.");
        }
    }
}
