package io.systole.http;

import io.javalin.http.Context;
import io.systole.http.WebUiFiles.WebUiFile;
import io.systole.http.api.ApiResponse;
import io.systole.http.api.ChangeInput;
import io.systole.http.api.QueryExecutor;
import io.systole.http.api.Refusal;
import io.systole.http.api.Route;
import io.systole.http.api.Route.Access;
import io.systole.http.api.User;
import io.systole.http.json.Json;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Wraps each HTTP request: it sets the security headers, checks the origin and the caller's rights, runs the [Route], and turns
/// failures into error responses.
record RequestGuard(CallerIdentifier callers) {
    private static final System.Logger LOG = System.getLogger(RequestGuard.class.getName());

    /// The web UI may load nothing from other origins, and run no inline script.
    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; font-src 'self'; connect-src 'self';"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private static final int BUSY = 503;

    void handle(Context context, Route route) throws IOException, InterruptedException {
        guard(
                context,
                route.access(),
                caller -> {
                    OriginFilter.check(context);
                    var call = new JavalinRequest(context, caller, route.takes());
                    // `user()` throws a refusal if nobody is signed in.
                    if (route.access() != Access.EVERYBODY) call.user();
                    if (route.access() == Access.OPERATORS) {
                        call.user().checkMayChange();
                        ChangeInput.check(route, context.queryParamMap(), call);
                    }
                    ApiResponse response =
                            QueryExecutor.onBehalfOf(caller, () -> route.handler().answer(call));
                    skipBody(context);
                    ResponseWriter.send(
                            context, response, () -> callers.mayStillSee(context, call.user()));
                });
    }

    /// Answers a request for an unknown path or method.
    void handleUnknown(Context context) {
        setSecurityHeaders(context);
        refuse(context, unknown(context));
    }

    /// Returns the refusal for an unknown path. Only a caller who is signed in learns that the path does not exist.
    private Refusal unknown(Context context) {
        try {
            if (callers.of(context).isEmpty()) return Refusal.notSignedIn();
        } catch (Refusal refusal) {
            return refusal.withoutDetails();
        }
        return Refusal.of(
                404,
                "Unknown path",
                "There is no %s %s.".formatted(context.method(), context.path()),
                "/v1/openapi.json lists all paths.");
    }

    /// Serves a file of the web UI. That needs no sign-in: the UI shows nothing until the user has signed in.
    void handleWebUi(Context context, String path) throws IOException {
        Optional<WebUiFile> file = WebUiFiles.find(path);
        if (file.isEmpty()) {
            handleUnknown(context);
            return;
        }
        setSecurityHeaders(context);
        ResponseWriter.send(context, file.get());
    }

    @FunctionalInterface
    private interface Work {
        void run(Optional<User> caller) throws IOException, InterruptedException;
    }

    private static void setSecurityHeaders(Context context) {
        context.header("Content-Security-Policy", CONTENT_SECURITY_POLICY)
                .header("X-Content-Type-Options", "nosniff")
                .header("Referrer-Policy", "no-referrer")
                .header("Cross-Origin-Opener-Policy", "same-origin")
                .header("Cross-Origin-Resource-Policy", "same-origin");
    }

    private void guard(Context context, Access access, Work work)
            throws IOException, InterruptedException {
        setSecurityHeaders(context);
        Optional<User> caller = Optional.empty();
        try {
            caller = caller(context, access);
            work.run(caller);
        } catch (Refusal refusal) {
            refuse(context, caller.isPresent() ? refusal : refusal.withoutDetails());
        } catch (RuntimeException | StackOverflowError failure) {
            LOG.log(Level.ERROR, "%s %s".formatted(context.method(), context.path()), failure);
            send(
                    context,
                    Refusal.of(
                                    500,
                                    "Internal error",
                                    "This request can't be answered.",
                                    "Please report it with the archive of `systole report` from this host.")
                            .problem());
        }
    }

    /// Identifies the caller. On a route for everybody, a user without the right to see the cluster counts as not signed
    /// in, and so can still sign out, or sign in as another user.
    private Optional<User> caller(Context context, Access access) {
        try {
            return callers.of(context);
        } catch (Refusal refusal) {
            if (access == Access.EVERYBODY) return Optional.empty();
            throw refusal;
        }
    }

    private static void refuse(Context context, Refusal refusal) {
        skipBody(context);
        send(context, refusal.problem());
    }

    /// Discards the request's body. With an unread body, the connection would be closed before the client has the response.
    private static void skipBody(Context context) {
        try {
            context.bodyInputStream().skip(JavalinRequest.LONGEST_BODY);
        } catch (IOException unreadable) {
            // Then the connection is closed.
        }
    }

    private static void send(Context context, Refusal.Problem problem) {
        if (context.res().isCommitted()) return;
        if (problem.status() == BUSY) context.header("Retry-After", "5");
        context.status(problem.status())
                .contentType("application/problem+json")
                .result(Json.line(problem).getBytes(StandardCharsets.UTF_8));
    }
}
