package io.systole.http.api;

import io.systole.http.feed.EventReader;
import io.systole.http.json.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.Optional;

/// The response that the handler of a [Route] returns. Errors are thrown as a [Refusal] instead.
public sealed interface ApiResponse {
    /// A JSON body.
    ///
    /// @param json a record of type A, serialized on one line
    /// @param tag the value of the header `ETag`, if any
    @SuppressWarnings("UnusedTypeParameter") // A route promises answers of one type.
    record Data<A extends Record>(String json, Optional<String> tag) implements ApiResponse {
        Data<A> withTag(String value) {
            return new Data<>(json, Optional.of(value));
        }

        static <A extends Record> Data<A> of(A data) {
            return new Data<>(Json.line(data), Optional.empty());
        }
    }

    /// Status 202: the request is being carried out.
    ///
    /// @param location where its progress can be read
    record Accepted(String location) implements ApiResponse {}

    /// Status 204: the request is done, and there is no content.
    record Done() implements ApiResponse {}

    /// A text body.
    ///
    /// @param type the media type, such as `application/xml`
    /// @param headers additional response headers
    record Text(String type, String text, Map<String, String> headers) implements ApiResponse {}

    /// A stream of bytes, in a format that only Systole's own programs read.
    record Bytes(Content content) implements ApiResponse {
        @FunctionalInterface
        public interface Content {
            void writeTo(OutputStream out) throws IOException;
        }
    }

    /// A stream of server-sent events.
    record Events(EventReader reader) implements ApiResponse {}

    /// A response that also sets the session cookie.
    ///
    /// @param token the cookie's value; empty to delete the cookie
    record Session(String token, ApiResponse answer) implements ApiResponse {}
}
