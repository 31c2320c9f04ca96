package io.systole.cli.access;

import io.systole.cli.command.Failure;
import io.systole.cli.command.Terminal;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.http.client.RemoteCluster;
import io.systole.http.client.RemoteServer;
import io.systole.http.client.RemoteServer.Credentials;
import io.systole.model.Policy;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/// Connects a command to a cluster through the HTTP API that one of its hosts, or `systole dev`, serves.
///
/// Over TLS it signs in as the user in the URL, or else `SYSTOLE_USER`, or else the local user.
///
/// @param server the server's URL, or just its host name
public record RemoteAccess(String server) implements ClusterAccess {
    private static final int USUAL_PORT = 7410;

    /// Returns the server in `SYSTOLE_SERVER`, which is used unless `--server` names another.
    public static Optional<ClusterAccess> ofEnvironment() {
        return environment("SYSTOLE_SERVER").map(RemoteAccess::new);
    }

    private static Optional<String> environment(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isBlank());
    }

    @Override
    public OperatedCluster connect() {
        URI url = url();
        boolean isSecure = url.getScheme().equals("https");
        var cluster =
                RemoteCluster.connect(
                        new RemoteServer(
                                withoutUser(url),
                                isSecure ? Optional.of(credentials(url)) : Optional.empty(),
                                new KnownServers(url.getAuthority())::isKnown));
        Policy policy = cluster.policy();
        return new OperatedCluster(cluster, cluster, _ -> policy);
    }

    private URI url() {
        boolean isName = !server.contains("://");
        String port = server.matches(".*:\\d+") ? "" : ":" + USUAL_PORT;
        try {
            var url = new URI(isName ? "https://" + server + port : server);
            boolean isWeb = url.getHost() != null && url.getScheme().matches("https?");
            if (isWeb) return url;
        } catch (URISyntaxException malformed) {
            // Reported below.
        }
        throw new Failure(
                Failure.USAGE, "'%s' is not a URL such as https://xen1:7410.".formatted(server));
    }

    private static URI withoutUser(URI url) {
        return URI.create(
                url.getScheme()
                        + "://"
                        + url.getAuthority().substring(url.getAuthority().indexOf('@') + 1));
    }

    private static Credentials credentials(URI url) {
        String user =
                Optional.ofNullable(url.getUserInfo())
                        .or(() -> environment("SYSTOLE_USER"))
                        .orElseGet(() -> System.getProperty("user.name"));
        String password =
                environment("SYSTOLE_PASSWORD")
                        .orElseGet(() ->
                                Terminal.askPassword(
                                        "Password of %s on %s: ".formatted(user, url.getHost())));
        return new Credentials(user, password);
    }
}
