package io.systole.http.client;

import io.systole.control.cluster.secret.Disclosure;
import io.systole.http.client.RemoteException.Reason;
import io.systole.http.json.JsonReader;
import io.systole.http.json.MalformedJson;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// A minimal HTTP client for this host's `systoled`. It uses the daemon's UNIX socket, which identifies the caller, and which the
/// JDK's HTTP client does not support.
public record LocalServer(Path socket) {
    public static final Path USUAL_SOCKET = Path.of("/run/systole/api.sock");

    private static final long TIMEOUT_SECONDS = 30;

    private static final Pattern CONTENT_LENGTH =
            Pattern.compile("(?i)\\nContent-Length: (\\d{1,18})");

    /// The timeout for answers that the command line can also compute itself.
    private static final long QUICK_SECONDS = 5;

    /// Returns the output, or empty if the daemon is absent, out of date or slow, or refuses. The caller then computes the
    /// output, or the error, itself.
    public Optional<String> output(OutputRequest request) {
        try {
            return Optional.of(
                    new String(get(request.path(), QUICK_SECONDS), StandardCharsets.UTF_8));
        } catch (IOException | RemoteException noAnswer) {
            return Optional.empty();
        }
    }

    /// @throws RemoteException if the user may not even see the cluster
    public boolean mayChange() throws IOException {
        return Boolean.TRUE.equals(json(get("/v1/session", QUICK_SECONDS)).get("mayChange"));
    }

    /// Returns a copy of the journal for a period.
    ///
    /// @throws RemoteException if the user may not see the cluster, or its secrets
    public byte[] journal(Instant from, Instant until, Disclosure disclosure) throws IOException {
        return get(
                "/v1/journal?from=%s&until=%s&%s"
                        .formatted(from, until, RemoteCluster.query(disclosure)),
                TIMEOUT_SECONDS);
    }

    /// Returns the body of a successful response.
    private byte[] get(String path, long seconds) throws IOException {
        // ISO 8859-1 maps each byte to one character, so a binary body survives the conversion.
        String answer = new String(exchange(path, seconds), StandardCharsets.ISO_8859_1);
        int headerEnd = answer.indexOf("\r\n\r\n");
        if (headerEnd < 0) throw new IOException("systoled gave no answer");
        byte[] body = answer.substring(headerEnd + 4).getBytes(StandardCharsets.ISO_8859_1);
        var length = CONTENT_LENGTH.matcher(answer).region(0, headerEnd);
        if (length.find() && Long.parseLong(length.group(1)) != body.length)
            throw new IOException("the answer of systoled is incomplete");
        return switch (answer.split(" ", 3)[1]) {
            case "200" -> body;
            case "401" ->
                    throw new RemoteException(
                            Reason.NOT_ALLOWED,
                            "Only root and members of the group haclient may do this.");
            case "403" ->
                    throw new RemoteException(
                            Reason.NOT_ALLOWED,
                            json(body).get("detail") + " " + json(body).get("remedy"));
            default -> throw new IOException(String.valueOf(json(body).get("detail")));
        };
    }

    /// Uses HTTP 1.0, in which a response is not chunked and ends with the connection.
    private byte[] exchange(String path, long seconds) throws IOException {
        try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS)
                    .execute(() -> closeAfterTimeout(channel));
            Channels.newOutputStream(channel)
                    .write(
                            ("GET " + path + " HTTP/1.0\r\nHost: localhost\r\n\r\n")
                                    .getBytes(StandardCharsets.UTF_8));
            return Channels.newInputStream(channel).readAllBytes();
        }
    }

    private static void closeAfterTimeout(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException gone) {
            // Nobody waits for the response any more.
        }
    }

    private static Map<?, ?> json(byte[] body) throws IOException {
        try {
            return JsonReader.read(new String(body, StandardCharsets.UTF_8))
                            instanceof Map<?, ?> members
                    ? members
                    : Map.of();
        } catch (MalformedJson failure) {
            throw new IOException("the answer of systoled can't be read", failure);
        }
    }
}
