package io.systole.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.unixdomain.server.UnixDomainServerConnector;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/// Creates the Jetty connector for a [Listener].
final class Connectors {
    /// Limits the bytes that are buffered for a client that does not read.
    private static final int SEND_BUFFER = 200_000;

    private static final int MOST_CONNECTIONS = 2000;

    enum Kind {
        UNIX_SOCKET,
        TLS,
        LOOPBACK
    }

    private Connectors() {}

    static Kind kind(Connector connector) {
        return Kind.valueOf(connector.getName());
    }

    static Connector of(Listener listener, Server server, HttpConfiguration http) {
        AbstractConnector connector =
                switch (listener) {
                    case Listener.UnixSocket(var path) -> unixSocket(path, server, http);
                    case Listener.Tls tls -> tls(tls, server, http);
                    case Listener.Loopback(var port) -> loopback(port, server, http);
                };
        Kind kind =
                switch (listener) {
                    case Listener.UnixSocket _ -> Kind.UNIX_SOCKET;
                    case Listener.Tls _ -> Kind.TLS;
                    case Listener.Loopback _ -> Kind.LOOPBACK;
                };
        connector.setName(kind.name());
        connector.addBean(new NetworkConnectionLimit(MOST_CONNECTIONS, connector));
        return connector;
    }

    private static AbstractConnector loopback(int port, Server server, HttpConfiguration http) {
        // Each connector has one acceptor thread and one selector thread.
        var connector = new ServerConnector(server, 1, 1, new HttpConnectionFactory(http));
        connector.setAcceptedSendBufferSize(SEND_BUFFER);
        connector.setHost("127.0.0.1");
        connector.setPort(port);
        return connector;
    }

    private static AbstractConnector unixSocket(Path path, Server server, HttpConfiguration http) {
        try {
            Files.deleteIfExists(path);
        } catch (IOException refused) {
            throw new UncheckedIOException("The old socket can't be replaced: " + path, refused);
        }
        var connector =
                new UnixDomainServerConnector(server, 1, 1, new HttpConnectionFactory(http));
        connector.setUnixDomainPath(path);
        return connector;
    }

    private static AbstractConnector tls(Listener.Tls tls, Server server, HttpConfiguration http) {
        var secure = new HttpConfiguration(http);
        // The daemon of another host signs in with its certificate, which may have hundreds of
        // names.
        secure.setRequestHeaderSize(32 * 1024);
        // Don't check the host name (SNI): certificates name the cluster or the host, but people
        // also connect by address.
        secure.addCustomizer(new SecureRequestCustomizer(false));
        var ssl = new SslContextFactory.Server();
        ssl.setKeyStore(tls.certificate());
        ssl.setKeyStorePassword(new String(tls.password()));
        var connector =
                new ServerConnector(
                        server,
                        1,
                        1,
                        new SslConnectionFactory(ssl, "http/1.1"),
                        new HttpConnectionFactory(secure));
        connector.setAcceptedSendBufferSize(SEND_BUFFER);
        connector.setHost(tls.address().getHostString());
        connector.setPort(tls.address().getPort());
        return connector;
    }
}
