package io.systole.http;

import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.http.HandlerType;
import io.javalin.http.NotFoundResponse;
import io.systole.control.request.execution.ClusterTime;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.http.api.Api;
import io.systole.http.api.QueryExecutor;
import io.systole.http.api.Route;
import io.systole.http.api.User;
import io.systole.http.api.Users;
import io.systole.http.feed.ClusterFeed;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnector;
import org.eclipse.jetty.server.Server;

/// The HTTP server for a cluster's API and web UI, built on Javalin and Jetty. `systoled` and `systole dev` run it.
public final class ApiServer implements AutoCloseable {
    private static final long STOP_MILLIS = 3000;

    /// These loggers report each start and stop. The field keeps them alive: an unreferenced logger is discarded, with its level.
    private static final List<Logger> LOGS =
            List.of(Logger.getLogger("org.eclipse.jetty"), Logger.getLogger("io.javalin"));

    private final ClusterFeed feed;
    private final QueryExecutor executor;
    private final Javalin javalin;

    private ApiServer(ClusterFeed feed, QueryExecutor executor, Javalin javalin) {
        this.feed = feed;
        this.executor = executor;
        this.javalin = javalin;
    }

    /// Starts the server, and returns when it accepts requests.
    public static ApiServer start(
            ServedCluster cluster, List<Listener> listeners, Authenticator authenticator) {
        for (Logger logger : LOGS) logger.setLevel(Level.WARNING);
        var feed =
                ClusterFeed.start(
                        cluster.cluster(), cluster.time(), cluster.policy(), cluster.name());
        var queries = new QueryExecutor();
        var users =
                new Users(
                        (user, password) ->
                                authenticator
                                        .withPassword(user, password)
                                        .map(role -> CallerIdentifier.user(user, role)),
                        authenticator::lastPasswordChange);
        List<Route> routes =
                Api.routes(
                        cluster.cluster(),
                        feed,
                        cluster.past(),
                        queries,
                        users,
                        cluster.host(),
                        cluster.version(),
                        user -> operated(cluster, user));
        var guard = new RequestGuard(new CallerIdentifier(authenticator, users));
        var javalin =
                Javalin.create(config -> {
                    configure(config, listeners);
                    addRoutes(config, routes, guard);
                });
        var server = new ApiServer(feed, queries, javalin);
        try {
            javalin.start();
            return server;
        } catch (RuntimeException refused) {
            server.close();
            throw refused;
        }
    }

    private static OperatedCluster operated(ServedCluster cluster, User user) {
        return OperatedCluster.forRequest(
                cluster.cluster(), new Time(cluster.time()), cluster.policy(), user.name());
    }

    private record Time(InstantSource source) implements ClusterTime {
        @Override
        public Instant instant() {
            return source.instant();
        }

        @Override
        public void pause() throws InterruptedException {
            Thread.sleep(1000);
        }
    }

    private static void configure(JavalinConfig config, List<Listener> listeners) {
        config.startup.showJavalinBanner = false;
        config.startup.startupWatcherEnabled = false;
        config.concurrency.useVirtualThreads = true;
        config.jetty.modifyServer(server -> {
            server.setStopTimeout(STOP_MILLIS);
            server.setErrorHandler(new MalformedRequests());
        });
        config.jetty.modifyHttpConfiguration(http -> http.setSendServerVersion(false));
        for (Listener listener : listeners)
            config.jetty.addConnector((server, http) -> Connectors.of(listener, server, http));
    }

    private static void addRoutes(JavalinConfig config, List<Route> routes, RequestGuard guard) {
        for (Route route : routes)
            config.routes.addHttpHandler(
                    HandlerType.findOrCreate(route.verb().name()),
                    route.path(),
                    context -> guard.handle(context, route));
        config.routes.get("/", context -> guard.handleWebUi(context, ""));
        for (HandlerType method : List.of(HandlerType.GET, HandlerType.HEAD))
            config.routes.addHttpHandler(
                    method,
                    "/<path>",
                    context -> guard.handleWebUi(context, context.pathParam("path")));
        config.routes.exception(
                NotFoundResponse.class, (_, context) -> guard.handleUnknown(context));
    }

    /// Adds a listener to the running server.
    ///
    /// @throws IOException if that can't be done, for example because the port is taken
    public void listen(Listener listener) throws IOException {
        Server server = javalin.jettyServer().server();
        var http = server.getConnectors()[0].getConnectionFactory(HttpConnectionFactory.class);
        Connector connector = Connectors.of(listener, server, http.getHttpConfiguration());
        try {
            connector.start();
        } catch (IOException | RuntimeException refused) {
            throw refused;
        } catch (Exception refused) {
            throw new IOException(refused);
        }
        server.addConnector(connector);
        server.manage(connector);
    }

    /// Returns the port of the first listener that has one.
    public int port() {
        for (var connector : javalin.jettyServer().server().getConnectors())
            if (connector instanceof NetworkConnector it) return it.getLocalPort();
        throw new IllegalStateException("the server listens on no port");
    }

    /// Stops the server. Running requests get a moment to end, and then their connections are closed.
    @Override
    public void close() {
        feed.close();
        executor.close();
        try {
            // Javalin's own method logs a stack trace and throws if that moment is too short.
            javalin.jettyServer().server().stop();
        } catch (TimeoutException slow) {
            // Jetty has stopped all the same.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (Exception failure) {
            throw new IllegalStateException("the server can't be stopped", failure);
        }
    }
}
