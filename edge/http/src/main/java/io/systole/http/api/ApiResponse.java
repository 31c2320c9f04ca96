package io.systole.http.api;

import io.systole.http.feed.EventReader;
import io.systole.http.json.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;

/// What is sent back.
public sealed interface ApiResponse {
    /// @param json a record of type A, in one line
    @SuppressWarnings("UnusedTypeParameter") // A route promises answers of one type.
    record Data<A extends Record>(String json) implements ApiResponse {
        static <A extends Record> Data<A> of(A data) {
            return new Data<>(Json.line(data));
        }
    }

    /// The request is being carried out.
    ///
    /// @param location where its progress can be read
    record Accepted(String location) implements ApiResponse {}

    /// All is done, and there is nothing to say.
    record Done() implements ApiResponse {}

    /// @param type    of the text, as `application/xml`
    /// @param headers in addition
    record Text(String type, String text, Map<String, String> headers) implements ApiResponse {}

    /// Much data, in a form that only our own programs read.
    record Bytes(Content content) implements ApiResponse {
        @FunctionalInterface
        public interface Content {
            void writeTo(OutputStream out) throws IOException;
        }
    }

    /// Events, as they happen.
    record Events(EventReader reader) implements ApiResponse {}

    /// @param token for the cookie by which the user is known from now on; empty to forget it
    record Session(String token, ApiResponse answer) implements ApiResponse {}
}
