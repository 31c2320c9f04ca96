package io.systole.cli.dev;

import io.systole.http.ApiServer;
import io.systole.http.Authenticator;
import io.systole.http.Listener;
import io.systole.http.ServedCluster;
import io.systole.model.Policy;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;

/// The server of a simulated cluster.
public final class DevServer implements AutoCloseable {
    /// It reports each change, as a conversation does anyway. A logger without references is discarded, with its level.
    private static final Logger LOG = Logger.getLogger("io.systole.http");

    private final SharedCluster cluster;
    private final ApiServer server;

    DevServer(SharedCluster cluster, String title, int port) {
        this.cluster = cluster;
        LOG.setLevel(Level.WARNING);
        var past = new RecentCibs();
        past.add(cluster.document(), cluster.instant());
        cluster.watch(document -> past.add(document, cluster.instant()));
        server =
                ApiServer.start(
                        new ServedCluster(
                                cluster,
                                cluster,
                                named -> named.orElse(Policy.CONTINUITY),
                                past,
                                title,
                                Optional::empty),
                        List.of(new Listener.Loopback(port)),
                        Authenticator.NOBODY);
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
