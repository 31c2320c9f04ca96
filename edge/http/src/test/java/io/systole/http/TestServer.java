package io.systole.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.control.cluster.access.UserRole;
import io.systole.http.json.JsonReader;
import io.systole.http.json.MalformedJson;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// A server for a [FakeCluster], and a client for it.
///
/// Anna may change the cluster, Otto only see it, and Emil not even that. The password of all is `secret`.
final class TestServer implements AutoCloseable {
    private static final char[] PASSWORD = "changeit".toCharArray();

    final FakeCluster cluster = new FakeCluster();
    final Map<String, UserRole> roles =
            new ConcurrentHashMap<>(
                    Map.of(
                            "anna",
                            UserRole.OPERATOR,
                            "otto",
                            UserRole.VIEWER,
                            "emil",
                            UserRole.EXCLUDED));
    volatile Instant now = FakeCluster.NOW;
    final HttpClient client;
    final String url;
    private final ApiServer server;

    private TestServer(Listener listener, HttpClient client, String scheme) {
        this.client = client;
        server =
                ApiServer.start(
                        new ServedCluster(
                                cluster,
                                () -> now,
                                named -> named.orElse(Policy.CONTINUITY),
                                cluster,
                                "test",
                                () -> Optional.of(new NodeName("kvm1")),
                                "0.9.0"),
                        List.of(listener),
                        new FakeSignIn());
        url = scheme + "://localhost:" + server.port();
    }

    private volatile String password = "secret";
    private volatile Instant passwordChange = Instant.EPOCH;

    void changePassword() {
        password = "another";
        passwordChange = Instant.now();
    }

    private final class FakeSignIn implements Authenticator {
        @Override
        public Optional<UserRole> withPassword(String user, String password) {
            return password.equals(TestServer.this.password) ? roleOf(user) : Optional.empty();
        }

        @Override
        public Instant lastPasswordChange() {
            return passwordChange;
        }

        @Override
        public Optional<UserRole> roleOf(String user) {
            return Optional.ofNullable(roles.get(user));
        }
    }

    /// Everybody may do everything.
    static TestServer open() {
        return new TestServer(new Listener.Loopback(0), HttpClient.newHttpClient(), "http");
    }

    static TestServer withSignIn() throws Exception {
        KeyStore certificate = certificate();
        var client = HttpClient.newBuilder().sslContext(trusting(certificate)).build();
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        return new TestServer(new Listener.Tls(address, certificate, PASSWORD), client, "https");
    }

    private static KeyStore certificate() throws Exception {
        Path directory = Files.createTempDirectory("certificate");
        Path file = directory.resolve("store");
        var keytool =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                        "-genkeypair -alias a -keyalg EC -dname CN=localhost -ext san=dns:localhost",
                        "-storetype PKCS12 -storepass changeit -keystore " + file);
        keytool.command(String.join(" ", keytool.command()).split(" "));
        int exitCode = keytool.redirectErrorStream(true).start().waitFor();
        if (exitCode != 0) throw new IllegalStateException("keytool failed: " + exitCode);
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD);
        Files.delete(file);
        Files.delete(directory);
        return store;
    }

    private static SSLContext trusting(KeyStore certificate) throws GeneralSecurityException {
        try {
            var trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            trusted.setCertificateEntry("a", certificate.getCertificate("a"));
            var trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(trusted);
            var context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    // ---- The client.

    HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(url + path)).timeout(Duration.ofSeconds(60));
    }

    HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), BodyHandlers.ofString());
    }

    HttpResponse<String> send(String method, String path, String json) throws Exception {
        return send(
                request(path)
                        .header("Content-Type", "application/json")
                        .method(method, BodyPublishers.ofString(json)));
    }

    /// @param body JSON with single quotes
    void expect(int status, String part, String method, String path, String body) throws Exception {
        HttpResponse<String> response = send(method, path, body.replace('\'', '"'));
        assertEquals(status, response.statusCode(), response.body());
        assertTrue(response.body().contains(part), response.body());
    }

    HttpResponse<String> get(String path) throws Exception {
        return send(request(path));
    }

    /// Changes the cluster, and waits until the server's answers show it.
    void change(UnaryOperator<Element> change) throws Exception {
        Element before = cluster.document();
        cluster.change(before, change.apply(before));
        String index = CibVersion.of(cluster.document()).toString();
        for (int i = 0; !index.equals(json(get("/v1/state")).get("index")); i++) {
            assertTrue(i < 3000, "the server does not show " + index);
            Thread.sleep(10);
        }
    }

    static Map<?, ?> json(HttpResponse<String> response) throws MalformedJson {
        return (Map<?, ?>) JsonReader.read(response.body());
    }

    @Override
    public void close() {
        client.shutdownNow();
        server.close();
    }
}
