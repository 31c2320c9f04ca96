package io.systole.host.check;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.control.cluster.report.CheckResult;
import io.systole.host.StandIns;
import io.systole.pacemaker.tools.HostSlowness;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Attempts against servers and programs that misbehave. [DatabaseServersIT] has the real ones.
@EnabledOnOs(OS.LINUX)
@Tag("ci")
class ServiceProberTest {
    private static final Duration PATIENT = Duration.ofMinutes(1);
    @TempDir private Path directory;
    private int slowness = 1;

    private interface Behavior {
        void serve(Socket client) throws IOException;
    }

    private static ServerSocket server(Behavior behavior) throws IOException {
        var server = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(() -> {
            try (Socket client = server.accept()) {
                behavior.serve(client);
                client.getInputStream().readAllBytes();
            } catch (IOException gone) { // The prober has had enough.
            }
        });
        return server;
    }

    private CompletableFuture<CheckResult> attempt(String spec, Duration limit) throws IOException {
        var programs =
                new CheckPrograms(
                        directory, (int) Files.getAttribute(directory, "unix:uid"), List.of());
        return new ServiceProber(programs, () -> new HostSlowness(slowness))
                .attempt(spec, limit, _ -> CheckResult.PASSED);
    }

    private CheckResult answered(String scheme, String first, String forEver) throws IOException {
        try (var server =
                server(it -> {
                    it.getOutputStream().write(first.getBytes(StandardCharsets.ISO_8859_1));
                    while (!forEver.isEmpty())
                        it.getOutputStream()
                                .write(forEver.repeat(1000).getBytes(StandardCharsets.ISO_8859_1));
                })) {
            return attempt(scheme + "://127.0.0.1:" + server.getLocalPort(), PATIENT).join();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mysql", "postgresql", "http"})
    void garbageAndEndlessAnswersFailBeforeTheTimeLimit(String scheme) throws IOException {
        for (List<String> answer :
                List.of(
                        List.of("SSH-2.0-OpenSSH_9.2\r\n", ""),
                        List.of("", "\0"),
                        List.of("", "\377"),
                        List.of("\1\0\0\0\n", "\1\0\0\2\1"),
                        List.of("", "R\0\0\0\10\0\0\0\0"),
                        List.of("HTTP/1.1 200 OK\r\n\r\n", "more"),
                        List.of("HTTP/1.1 200 OK\r\nContent-Length: x\r\n\r\n", ""))) {
            CheckResult result = answered(scheme, answer.getFirst(), answer.getLast());
            assertTrue(
                    result.hasFailed() && result.output().contains("the answer is"),
                    answer + ": " + result);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "204 No Content\r\n\r\n",
                "200 OK\r\nContent-Length: 2\r\n\r\nok",
                "200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n",
                "103 Early Hints\r\n\r\nHTTP/1.1 200\r\ncontent-length:0\r\n\r\n"
            })
    void aWholePagePassesThoughItsServerKeepsTheConnection(String answer) throws IOException {
        assertEquals(CheckResult.PASSED, answered("http", "HTTP/1.1 " + answer, ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mysql", "postgresql", "http"})
    void silenceFailsAtTheLimitAndLeavesNoConnection(String scheme) throws Exception {
        try (var server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            String spec = scheme + "://127.0.0.1:" + server.getLocalPort();
            assertEquals(
                    CheckResult.failed(spec + ": no answer in 2 s"),
                    attempt(spec, Duration.ofSeconds(2)).join());
            server.setSoTimeout(30_000);
            try (Socket client = server.accept()) {
                client.setSoTimeout(30_000);
                assertDoesNotThrow(() -> client.getInputStream().readAllBytes());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "301, DEGRADED",
        "401, DEGRADED",
        "429, DEGRADED",
        "503, DEGRADED",
        "500, FAILED",
        "502, FAILED"
    })
    void aWebServerThatRedirectsRefusesOrIsBusyIsAlive(int status, CheckResult.Outcome outcome)
            throws IOException {
        assertEquals(
                outcome, answered("http", "HTTP/1.1 %d\r\n\r\n".formatted(status), "").outcome());
    }

    @Test
    void aNameWithoutADotIsSentToAnHttpsServer() throws Exception {
        var hello = new CompletableFuture<String>();
        try (var server =
                server(it -> {
                    var in = new DataInputStream(it.getInputStream());
                    in.skipNBytes(3);
                    hello.complete(
                            new String(
                                    in.readNBytes(in.readUnsignedShort()),
                                    StandardCharsets.ISO_8859_1));
                    it.close();
                })) {
            assumeTrue(
                    attempt("https://localhost:" + server.getLocalPort(), PATIENT).join().hasRun(),
                    "this host has no authorities: apt install ca-certificates");
            assertTrue(hello.join().contains("localhost"));
        }
    }

    /// MySQL's `connection_control` delays each refusal more, and keeps the connection for that time.
    @Test
    void aDatabaseThatGreetsAndDelaysTheLoginIsAliveAndIsLeftAloneForAWhile() throws IOException {
        var prober = new ServiceProber(CheckPrograms.ofThisHost(), () -> new HostSlowness(1));
        try (var server = server(it -> it.getOutputStream().write(packet("\n8.4")))) {
            String spec = "mysql://127.0.0.1:" + server.getLocalPort();
            // The server greets only once, so a second connection would fail.
            for (int attempt = 0; attempt < 2; attempt++) {
                CheckResult result =
                        prober.attempt(spec, Duration.ofSeconds(4), _ -> CheckResult.PASSED).join();
                assertEquals(CheckResult.Outcome.DEGRADED, result.outcome(), result.output());
                assertTrue(result.output().contains("mysql://USER@HOST"), result.output());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"Galera, OFF, DEGRADED", "Galera, ON, PASSED", "'', OFF, PASSED"})
    void aGaleraNodeMustBeReady(String provider, String ready, CheckResult.Outcome outcome)
            throws IOException {
        String mark = "\376\0\0\2\0";
        try (var server =
                server(it -> {
                    for (String text :
                            List.of(
                                    "\n11.4",
                                    "\0",
                                    "\1",
                                    "column",
                                    mark,
                                    "\1" + "1",
                                    mark,
                                    "\2",
                                    "column",
                                    "column",
                                    mark,
                                    "\23wsrep_provider_name" + (char) provider.length() + provider,
                                    "\13wsrep_ready" + (char) ready.length() + ready,
                                    mark)) it.getOutputStream().write(packet(text));
                })) {
            assertEquals(
                    outcome,
                    attempt("mysql://probe@127.0.0.1:" + server.getLocalPort(), PATIENT)
                            .join()
                            .outcome());
        }
    }

    private static byte[] packet(String payload) {
        return ((char) payload.length() + "\0\0\0" + payload).getBytes(StandardCharsets.ISO_8859_1);
    }

    @Test
    void aHundredSilentServersDelayNoOther() throws IOException {
        try (var silent = server(_ -> {})) {
            var waiting = new ArrayList<CompletableFuture<CheckResult>>();
            for (int i = 0; i < 100; i++)
                waiting.add(attempt("mysql://127.0.0.1:" + silent.getLocalPort(), PATIENT));
            assertEquals(CheckResult.PASSED, answered("http", "HTTP/1.1 204\r\n\r\n", ""));
            assertTrue(waiting.stream().noneMatch(CompletableFuture::isDone));
        }
    }

    @Test
    void silenceOnAnOverloadedHostIsNoFailure() throws IOException {
        slowness = 3;
        try (var silent = server(_ -> {})) {
            assertFalse(
                    attempt("mysql://127.0.0.1:" + silent.getLocalPort(), Duration.ofSeconds(1))
                            .join()
                            .hasRun());
        }
    }

    @Test
    void anAddressThatDoesNotResolveIsNoFailure() throws IOException {
        assertEquals(
                CheckResult.notChecked("tcp://[1:2]:1: the name does not resolve"),
                attempt("tcp://[1:2]:1", PATIENT).join());
    }

    private void program(String shell, String mode) throws IOException {
        new StandIns(directory).program("dns", shell);
        Files.setPosixFilePermissions(
                directory.resolve("dns"), PosixFilePermissions.fromString(mode));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "echo OK # PASSED # ''",
                "echo 'slow|time=3s'; exit 1 # DEGRADED # command:dns: slow",
                "echo \"$HOME$1 no\"; echo more; exit 2 # FAILED # command:dns: no",
                "echo 'sh: 2: Syntax error: EOF'; exit 2 # NOT_CHECKED # command:dns: sh: 2: Syntax error: EOF",
                "echo 'Invalid hostname/address - db'; exit 2 # NOT_CHECKED # command:dns: Invalid hostname/address - db",
                "exit 3 # NOT_CHECKED # command:dns: exit code 3",
                "yes # NOT_CHECKED # command:dns: it prints more than 64 KiB"
            })
    void aCommandAnswersAsAMonitoringPlugin(
            String shell, CheckResult.Outcome outcome, String output) throws IOException {
        program(shell, "rwxr-xr-x");
        assertEquals(new CheckResult(outcome, output), attempt("command:dns", PATIENT).join());
    }

    @Test
    void aCommandThatIsMissingOrThatOthersCanChangeIsNotRun() throws IOException {
        assertFalse(attempt("command:dns", PATIENT).join().hasRun());
        program("exit 0", "rwxrwxr-x");
        assertTrue(
                attempt("command:dns", PATIENT)
                        .join()
                        .output()
                        .contains("others than root can change"));
    }

    @Test
    void aCommandThatHangsIsKilledWithItsChildren() throws Exception {
        program("sleep 600 & echo $! >%s/pid; wait".formatted(directory), "rwxr-xr-x");
        assertTrue(attempt("command:dns", Duration.ofSeconds(4)).join().hasFailed());
        Path child = Path.of("/proc", Files.readString(directory.resolve("pid")).strip(), "exe");
        for (int i = 0; i < 300 && Files.exists(child); i++) Thread.sleep(100);
        assertFalse(Files.exists(child));
    }
}
