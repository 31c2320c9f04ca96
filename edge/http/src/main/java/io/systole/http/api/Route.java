package io.systole.http.api;

import io.systole.http.api.ApiResponse.Data;
import io.systole.http.json.MalformedJson;
import io.systole.http.json.RecordReader;
import java.util.List;
import java.util.stream.Stream;

/// A path of the API: who may use it, what it takes, and what it answers.
///
/// @param path    with parts that differ from call to call, as `/v1/resources/{id}`
/// @param summary without a full stop
/// @param queries what may follow the question mark
/// @param takes   the body
/// @param gives   the answer if all goes well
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
        /// Who may see the cluster.
        VIEWERS,
        /// Who may change the cluster.
        OPERATORS
    }

    /// What a body contains.
    public sealed interface Content {
        record Nothing() implements Content {}

        /// JSON.
        record Data(Class<? extends Record> type) implements Content {}

        /// @param type as `application/xml`
        record Text(String type) implements Content {}
    }

    @FunctionalInterface
    public interface Handler {
        ApiResponse answer(ApiRequest call) throws InterruptedException;
    }

    @FunctionalInterface
    interface Question<A extends Record> {
        Data<A> answer(ApiRequest call) throws InterruptedException;
    }

    @FunctionalInterface
    interface BodyHandler<B extends Record, A extends ApiResponse> {
        A answer(ApiRequest call, B body) throws InterruptedException;
    }

    /// Each change can be given one.
    static final String REASON = "reason";

    /// Set to `true`, it overrides the pre-flight checks of migrations, and accepts the loss of a VM's TPM state or UEFI variables.
    static final String FORCE = "force";

    /// Set to `true`, it has an answer show passwords and other secrets.
    static final String SECRETS = "showSecrets";

    private static final Content NOTHING = new Content.Nothing();

    static <A extends Record> Route get(
            String path, Class<A> gives, String summary, Question<A> question) {
        return new Route(
                Verb.GET,
                path,
                Access.VIEWERS,
                summary,
                List.of(),
                NOTHING,
                new Content.Data(gives),
                question::answer);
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

    /// A question that is too long for a path.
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

    /// Changes the cluster.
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
                call -> handler.answer(call, read(call, takes)));
    }

    /// Changes the cluster, without a body.
    static Route change(Verb verb, String path, String summary, Handler handler) {
        return new Route(
                verb, path, Access.OPERATORS, summary, List.of(REASON), NOTHING, NOTHING, handler);
    }

    Route with(String... more) {
        var all = Stream.concat(Stream.of(more), queries.stream()).toList();
        return new Route(verb, path, access, summary, all, takes, gives, handler);
    }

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
