package io.systole.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.cluster.access.UserRole;
import io.systole.control.request.execution.ClusterTime;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.text.format.Display;
import io.systole.control.text.output.AnsiColors;
import io.systole.control.text.output.Query;
import io.systole.http.client.LocalServer;
import io.systole.http.client.OutputRequest;
import io.systole.model.Policy;
import io.systole.model.Tool;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class UnixSocketTest {
    private static final String USER = System.getProperty("user.name");

    /// Knows the user who runs this test.
    private static final class ThisUser implements Authenticator {
        @Override
        public Optional<UserRole> withPassword(String user, String password) {
            return Optional.empty();
        }

        @Override
        public Optional<UserRole> roleOf(String user) {
            return user.equals(USER) ? Optional.of(UserRole.OPERATOR) : Optional.empty();
        }
    }

    @Test
    void whoCallsThroughTheSocketIsKnown(@TempDir Path directory) throws Exception {
        Path path = directory.resolve("api.sock");
        // Left by a server that was killed.
        Files.createFile(path);
        var cluster = new FakeCluster();
        var served =
                new ServedCluster(
                        cluster,
                        () -> FakeCluster.NOW,
                        _ -> Policy.CONTINUITY,
                        cluster,
                        "test",
                        Optional::empty,
                        "0.9.0");
        try (var server =
                        ApiServer.start(
                                served, List.of(new Listener.UnixSocket(path)), new ThisUser());
                var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.connect(UnixDomainSocketAddress.of(path));
            channel.write(
                    ByteBuffer.wrap(
                            "GET /v1/session HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
                                    .getBytes(StandardCharsets.US_ASCII)));
            var answer =
                    new String(
                            Channels.newInputStream(channel).readAllBytes(),
                            StandardCharsets.UTF_8);
            assertTrue(
                    answer.contains(
                            "{\"user\":\"%s\",\"mayChange\":true,\"version\":\"0.9.0\"}"
                                    .formatted(USER)),
                    answer);
        }
    }

    @Test
    void aPortThatCameLaterIsFreeAgainWhenTheServerHasStopped(@TempDir Path directory)
            throws Exception {
        var cluster = new FakeCluster();
        var served =
                new ServedCluster(
                        cluster,
                        () -> FakeCluster.NOW,
                        _ -> Policy.CONTINUITY,
                        cluster,
                        "test",
                        Optional::empty,
                        "0.9.0");
        var socket = new Listener.UnixSocket(directory.resolve("api.sock"));
        var server = ApiServer.start(served, List.of(socket), Authenticator.REJECT_ALL);
        server.listen(new Listener.Loopback(0));
        int port = server.port();
        var loopback = InetAddress.getLoopbackAddress();
        new Socket(loopback, port).close();
        server.close();
        assertThrows(ConnectException.class, () -> new Socket(loopback, port));
    }

    @Test
    void theDaemonPrintsWhatTheCommandWouldUnlessItIsBehind(@TempDir Path directory) {
        var cluster = new FakeCluster();
        var served =
                new ServedCluster(
                        cluster,
                        () -> FakeCluster.NOW,
                        _ -> Policy.CONTINUITY,
                        cluster,
                        "test",
                        Optional::empty,
                        "0.9.0");
        var own = new OperatedCluster(cluster, new StoppedTime(), _ -> Policy.CONTINUITY);
        var local = new LocalServer(directory.resolve("api.sock"));
        var display = new Display(70, Tool.CRMSH, false, true, Optional.of(ZoneId.of("Etc/GMT+5")));
        Function<Query, OutputRequest> plain =
                it -> new OutputRequest(it, false, display, AnsiColors.ANSI);
        assertEquals(Optional.empty(), local.output(plain.apply(new Query.Status())));
        try (var _ =
                ApiServer.start(
                        served, List.of(new Listener.UnixSocket(local.socket())), new ThisUser())) {
            String vm = own.status().vms().getFirst().id();
            String host = own.snapshot().hosts().getLast().value();
            for (Query query :
                    List.of(
                            new Query.Status(),
                            new Query.Why(vm),
                            new Query.Why(host),
                            new Query.WhyNot(vm, host),
                            new Query.KnownNames(Query.KnownNames.Kind.all)))
                for (var request :
                        List.of(
                                plain.apply(query),
                                new OutputRequest(query, true, display, AnsiColors.NONE)))
                    assertEquals(Optional.of(request.answer(own)), local.output(request));
            assertEquals(Optional.empty(), local.output(plain.apply(new Query.Why("unknown"))));
            // Whether or not the feed has seen it yet.
            cluster.changeStatus(it -> it.with("have-quorum", "0"));
            assertTrue(
                    local.output(plain.apply(new Query.Status()))
                            .orElseThrow()
                            .contains("no quorum"));
            cluster.isBehind = true;
            assertEquals(Optional.empty(), local.output(plain.apply(new Query.Status())));
        }
    }

    @Test
    void aFrozenDaemonIsGivenUp(@TempDir Path directory) throws IOException {
        var local = new LocalServer(directory.resolve("api.sock"));
        try (var frozen = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            frozen.bind(UnixDomainSocketAddress.of(local.socket()));
            // Other requests wait for 30 s.
            assertTimeout(
                    Duration.ofSeconds(20),
                    () -> assertThrows(AsynchronousCloseException.class, local::mayChange));
        }
    }

    private record StoppedTime() implements ClusterTime {
        @Override
        public Instant instant() {
            return FakeCluster.NOW;
        }

        @Override
        public void pause() {}
    }
}
