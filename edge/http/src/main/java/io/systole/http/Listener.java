package io.systole.http;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyStore;

/// An address on which the [ApiServer] accepts connections. Its kind decides how callers are authenticated.
public sealed interface Listener {
    /// A socket for the users of this host. It identifies the caller, so nobody signs in.
    ///
    /// @param path of the socket. An old socket file is replaced. The code that starts the server must set the file's permissions
    record UnixSocket(Path path) implements Listener {}

    /// A TLS port for remote browsers and command lines, which sign in with user and password.
    ///
    /// @param certificate has one key with its certificate
    @SuppressWarnings("ArrayRecordComponent") // A password of Java's key stores is one.
    record Tls(InetSocketAddress address, KeyStore certificate, char[] password)
            implements Listener {}

    /// A local port for a simulated cluster: every user of this computer may do everything.
    ///
    /// @param port 0 for any free one
    record Loopback(int port) implements Listener {}
}
