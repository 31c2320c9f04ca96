package io.systole.cli.dev;

import io.systole.http.ApiServer;
import io.systole.http.Authenticator;
import io.systole.http.Listener;
import io.systole.http.ServedCluster;
import io.systole.model.Policy;
import io.systole.pacemaker.tools.SystoleVersion;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;

/// Serves the API and the web UI for the simulated cluster of `systole dev --serve`, on the loopback interface.
public final class DevServer implements AutoCloseable {
    /// The HTTP server's logger. It logs only warnings, because the interactive session reports each change already. The field
    /// keeps the logger and its level from being garbage-collected.
    private static final Logger LOG = Logger.getLogger("io.systole.http");

    private final SharedCluster cluster;
    private final ApiServer server;

    DevServer(SharedCluster cluster, String title, int port) {
        this.cluster = cluster;
        LOG.setLevel(Level.WARNING);
        var recentCibs = new RecentCibs();
        recentCibs.add(cluster.document(), cluster.instant());
        cluster.watch(document -> recentCibs.add(document, cluster.instant()));
        server =
                ApiServer.start(
                        new ServedCluster(
                                cluster,
                                /* time= */ cluster,
                                /* policy= */ named -> named.orElse(Policy.CONTINUITY),
                                recentCibs,
                                /* name= */ title,
                                /* host= */ Optional::empty,
                                SystoleVersion.read()),
                        List.of(new Listener.Loopback(port)),
                        // The loopback port needs no sign-in, so no password is valid.
                        Authenticator.REJECT_ALL);
        cluster.begin();
    }

    public String url() {
        return "http://127.0.0.1:" + server.port();
    }

    @Override
    public void close() {
        cluster.end();
        server.close();
    }
}
