package io.systole.operator;

import io.systole.control.cluster.report.TaskStatus;
import io.systole.http.ApiServer;
import io.systole.http.Listener;
import io.systole.http.ServedCluster;
import io.systole.http.client.LocalServer;
import io.systole.operator.certificate.OwnCertificate;
import io.systole.operator.certificate.PemCertificate;
import io.systole.operator.certificate.ServerCertificate;
import io.systole.operator.peer.Identity;
import io.systole.operator.peer.PeerProof;
import io.systole.operator.peer.Peers;
import io.systole.operator.settings.Settings;
import io.systole.operator.settings.Settings.PemFiles;
import io.systole.operator.signin.HostUsers;
import io.systole.pacemaker.live.FailingTasks;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Starts the server for the API and the web UI in `systoled`: on a UNIX socket for local users, and over TLS for all others. A
/// failure is reported once and retried, because an address may come up later than this daemon, and a port may become free.
final class ApiService {
    static final Path SOCKET = LocalServer.USUAL_SOCKET;
    static final Duration PAUSE = Duration.ofSeconds(10);

    private final ServedCluster cluster;
    private final Settings settings;
    private final Path state;
    private final Path socket;
    private final Duration pause;
    private final TaskStatus status;
    private final Consumer<String> log;
    private volatile Optional<ServerCertificate> servedCertificate = Optional.empty();

    /// @param state the directory for the certificate
    /// @param pause between two attempts
    ApiService(
            ServedCluster cluster,
            Settings settings,
            Path state,
            Path socket,
            Duration pause,
            FailingTasks tasks,
            Consumer<String> log) {
        this.cluster = cluster;
        this.settings = settings;
        this.state = state;
        this.socket = socket;
        this.pause = pause;
        this.status = tasks.task("api", /* recovery= */ "");
        this.log = log;
    }

    /// Starts both listeners, and returns the address and certificate to announce once they are up.
    ///
    /// @param peers the other hosts' daemons, which may sign in
    Identity start(Peers peers) throws InterruptedException {
        ApiServer server = retryUntilSuccess(socket.toString(), () -> serveUnixSocket(peers));
        return retryUntilSuccess(text(settings.listen()), () -> serveTls(server));
    }

    @FunctionalInterface
    private interface Attempt<T> {
        T make() throws GeneralSecurityException, IOException, InterruptedException;
    }

    private <T> T retryUntilSuccess(String place, Attempt<T> attempt) throws InterruptedException {
        while (true) {
            try {
                T result = attempt.make();
                status.succeeded();
                return result;
            } catch (GeneralSecurityException | IOException | RuntimeException refused) {
                status.failed(
                        "The API and the web UI can't be served at %s: %s."
                                .formatted(place, rootCause(refused)),
                        "Check the address and the certificate in %s. Retrying every %d s."
                                .formatted(Settings.FILE, pause.toSeconds()));
            }
            Thread.sleep(pause);
        }
    }

    private ApiServer serveUnixSocket(Peers peers) throws IOException {
        var users = new HostUsers(cluster.cluster()::document, log);
        var server =
                ApiServer.start(
                        cluster,
                        List.of(new Listener.UnixSocket(socket)),
                        new PeerAuthenticator(users, password -> isProof(password, peers)));
        // Write access to the socket grants access to the API: root and the group haclient.
        Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-rw----"));
        return server;
    }

    private Identity serveTls(ApiServer server)
            throws GeneralSecurityException, IOException, InterruptedException {
        InetSocketAddress address = settings.listen();
        ServerCertificate certificate = certificate();
        servedCertificate = Optional.of(certificate);
        char[] password = ServerCertificate.PASSWORD.toCharArray();
        server.listen(new Listener.Tls(address, certificate.store(), password));
        log.accept(
                "The API and the web UI are served at https://%s. Fingerprint of the certificate (SHA-256): %s"
                        .formatted(text(address), certificate.fingerprint()));
        // Other hosts can't reach a loopback address, so it is not announced.
        boolean isLocal = address.getAddress().isLoopbackAddress();
        return new Identity(
                isLocal ? Optional.empty() : Optional.of(forPeers(address)), certificate);
    }

    /// Returns whether the password is a valid [PeerProof]. A proof is made for this daemon's certificate, so none is
    /// accepted before that is loaded.
    private boolean isProof(String password, Peers peers) {
        Optional<ServerCertificate> own = servedCertificate;
        try {
            return own.isPresent() && PeerProof.isValid(password, own.get(), peers, Instant.now());
        } catch (ToolException unknown) {
            // The other host's daemon logs the refusal, and tries again.
            return false;
        }
    }

    private ServerCertificate certificate()
            throws GeneralSecurityException, IOException, InterruptedException {
        if (settings.certificate().isPresent()) {
            PemFiles files = settings.certificate().get();
            return PemCertificate.read(files.certificate(), files.key());
        }
        String host = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        return new OwnCertificate(state).get(host, cluster.time().instant());
    }

    private static String text(InetSocketAddress address) {
        return "%s:%d".formatted(address.getHostString(), address.getPort());
    }

    /// Returns the address to announce. If the daemon listens on all addresses, this is only `:PORT`; the other hosts then use
    /// this host's name.
    private static String forPeers(InetSocketAddress address) {
        return address.getAddress().isAnyLocalAddress() ? ":" + address.getPort() : text(address);
    }

    private static String rootCause(Throwable problem) {
        Throwable first = problem;
        while (first.getCause() != null) first = first.getCause();
        return first.toString();
    }
}
