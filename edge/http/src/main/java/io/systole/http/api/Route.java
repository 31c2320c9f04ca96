package io.systole.http.api;

import io.systole.http.api.ApiResponse.Data;
import io.systole.http.json.MalformedJson;
import io.systole.http.json.RecordReader;
import java.util.List;
import java.util.stream.Stream;

/// An endpoint of the API: its method and path, who may use it, its request and response bodies, and its handler. The server and
/// [OpenApi] both read it.
///
/// @param path    with parameters in braces, as `/v1/resources/{id}`
/// @param summary without a full stop
/// @param queries the names of the query parameters
/// @param takes   the request body
/// @param gives   the response body on success
public record Route(
        Verb verb,
        String path,
        Access access,
        String summary,
        List<String> queries,
        Content takes,
        Content gives,
        Handler handler) {

    public enum Verb {
        GET,
        POST,
        PUT,
        DELETE
    }

    public enum Access {
        EVERYBODY,
        /// Users who may see the cluster.
        VIEWERS,
        /// Users who may change the cluster.
        OPERATORS
    }

    /// The kind of a request or response body.
    public sealed interface Content {
        record Nothing() implements Content {}

        /// A record as JSON.
        record Data(Class<? extends Record> type) implements Content {}

        /// @param type as `application/xml`
        record Text(String type) implements Content {}
    }

    @FunctionalInterface
    public interface Handler {
        ApiResponse answer(ApiRequest call) throws InterruptedException;
    }

    @FunctionalInterface
    interface QueryHandler<A extends Record> {
        Data<A> answer(ApiRequest call) throws InterruptedException;
    }

    @FunctionalInterface
    interface BodyHandler<B extends Record, A extends ApiResponse> {
        A answer(ApiRequest call, B body) throws InterruptedException;
    }

    /// The query parameter for the operator's reason, which each change accepts.
    static final String REASON = "reason";

    /// The query parameter that overrides the migration prechecks, and accepts the loss of a VM's TPM state or UEFI variables.
    static final String FORCE = "force";

    /// The query parameter that makes a response show passwords and other secrets.
    static final String SECRETS = "showSecrets";

    private static final Content NOTHING = new Content.Nothing();

    static <A extends Record> Route get(
            String path, Class<A> gives, String summary, QueryHandler<A> handler) {
        return new Route(
                Verb.GET,
                path,
                Access.VIEWERS,
                summary,
                List.of(),
                NOTHING,
                new Content.Data(gives),
                handler::answer);
    }

    static Route getText(String path, String type, String summary, Handler handler) {
        return new Route(
                Verb.GET,
                path,
                Access.VIEWERS,
                summary,
                List.of(),
                NOTHING,
                new Content.Text(type),
                handler);
    }

    /// Creates a read-only POST route, for a query that is too long for a URL.
    static <B extends Record, A extends Record> Route ask(
            String path,
            Class<B> takes,
            Class<A> gives,
            String summary,
            BodyHandler<B, Data<A>> handler) {
        return new Route(
                Verb.POST,
                path,
                Access.VIEWERS,
                summary,
                List.of(),
                new Content.Data(takes),
                new Content.Data(gives),
                call -> handler.answer(call, read(call, takes)));
    }

    /// Creates a route that changes the cluster.
    static <B extends Record> Route change(
            Verb verb,
            String path,
            Class<B> takes,
            String summary,
            BodyHandler<B, ApiResponse> handler) {
        return new Route(
                verb,
                path,
                Access.OPERATORS,
                summary,
                List.of(REASON),
                new Content.Data(takes),
                NOTHING,
                call -> handler.answer(call, ChangeInput.checked(read(call, takes))));
    }

    /// Creates a route that changes the cluster and takes no body.
    static Route change(Verb verb, String path, String summary, Handler handler) {
        return new Route(
                verb, path, Access.OPERATORS, summary, List.of(REASON), NOTHING, NOTHING, handler);
    }

    /// Returns this route with further query parameters.
    Route with(String... more) {
        var all = Stream.concat(Stream.of(more), queries.stream()).toList();
        return new Route(verb, path, access, summary, all, takes, gives, handler);
    }

    /// Parses the request's JSON body, or throws a [Refusal] with status 400.
    static <B extends Record> B read(ApiRequest call, Class<B> type) {
        try {
            return RecordReader.read(call.body(), type);
        } catch (MalformedJson failure) {
            throw Refusal.of(
                    400,
                    "Malformed request",
                    failure.reason(),
                    "/v1/openapi.json describes what is expected.");
        }
    }
}
