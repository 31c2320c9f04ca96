package io.systole.http.client;

import io.systole.control.ClusterReply;
import io.systole.http.client.RemoteException.Reason;
import io.systole.http.json.MalformedJson;
import io.systole.http.json.RecordReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLException;

/// The HTTP client of [RemoteCluster]: it sends requests to the API of one host, with the user's credentials.
public final class RemoteServer implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(1);
    private static final int FIRST_ERROR_STATUS = 400;

    private final URI url;
    private final Optional<String> authorization;
    private final HttpClient client;

    public record Credentials(String user, String password) {
        private String header() {
            byte[] text = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
            return "Basic " + Base64.getEncoder().encodeToString(text);
        }
    }

    /// @param url         `https://xen1:7410`
    /// @param credentials none for a server that wants no sign-in
    /// @param isKnown     whether to trust a certificate with this fingerprint, if the usual validation fails
    public RemoteServer(URI url, Optional<Credentials> credentials, Predicate<String> isKnown) {
        this.url = url;
        this.authorization = credentials.map(Credentials::header);
        this.client =
                HttpClient.newBuilder()
                        .connectTimeout(CONNECT_TIMEOUT)
                        .sslContext(ServerTrust.context(isKnown))
                        .build();
    }

    private HttpRequest.Builder request(String path) {
        var request = HttpRequest.newBuilder(url.resolve(path));
        authorization.ifPresent(it -> request.header("Authorization", it));
        return request;
    }

    HttpResponse<String> get(String path) {
        var response = send(request(path).timeout(REQUEST_TIMEOUT));
        check(response.statusCode(), response.body());
        return response;
    }

    <R extends Record> R get(String path, Class<R> type) {
        return parsed(get(path).body(), type);
    }

    private <R extends Record> R parsed(String text, Class<R> type) {
        try {
            return RecordReader.readPart(text, type);
        } catch (MalformedJson failure) {
            throw new RemoteException(
                    Reason.REFUSED,
                    url
                            + " gives no answer of a Systole server of this version. "
                            + failure.reason());
        }
    }

    ClusterReply post(String path, String json) {
        var response =
                send(
                        request(path)
                                .timeout(REQUEST_TIMEOUT)
                                .header("Content-Type", "application/json")
                                .POST(BodyPublishers.ofString(json)));
        return reply(response.statusCode(), response.body());
    }

    ClusterReply put(String path, String xml, String tag) {
        var response =
                send(
                        request(path)
                                .timeout(REQUEST_TIMEOUT)
                                .header("Content-Type", "application/xml")
                                .header("If-Match", tag)
                                .PUT(BodyPublishers.ofString(xml)));
        return reply(response.statusCode(), response.body());
    }

    /// Opens an endless response, such as the event stream.
    ///
    /// @throws RemoteException if the server refuses
    InputStream stream(String path) throws IOException, InterruptedException {
        var response = client.send(request(path).build(), BodyHandlers.ofInputStream());
        if (response.statusCode() >= FIRST_ERROR_STATUS)
            try (InputStream body = response.body()) {
                check(
                        response.statusCode(),
                        new String(body.readAllBytes(), StandardCharsets.UTF_8));
            }
        return response.body();
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return client.send(request.build(), BodyHandlers.ofString());
        } catch (SSLException untrusted) {
            throw new RemoteException(
                    Reason.UNREACHABLE,
                    "The certificate of %s is not trusted: %s"
                            .formatted(url, untrusted.getMessage()));
        } catch (IOException unreachable) {
            String why = Optional.ofNullable(unreachable.getMessage()).orElse("nobody answers");
            throw new RemoteException(
                    Reason.UNREACHABLE, "%s can't be reached: %s.".formatted(url, why));
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            throw new RemoteException(Reason.UNREACHABLE, url + " was not waited for.");
        }
    }

    private void check(int status, String body) {
        reply(status, body)
                .ifRefused(reason -> {
                    throw new RemoteException(
                            status == 404 ? Reason.UNKNOWN : Reason.REFUSED, url + ": " + reason);
                });
    }

    /// Converts a response to a reply. Missing rights are thrown as a [RemoteException] instead.
    private ClusterReply reply(int status, String body) {
        if (status < FIRST_ERROR_STATUS) return ClusterReply.accepted();
        record Problem(String detail, Optional<String> remedy) {}
        var problem = parsed(body, Problem.class);
        String reason = problem.detail() + problem.remedy().map(it -> " " + it).orElse("");
        boolean isForbidden = status == 401 || status == 403;
        if (isForbidden) throw new RemoteException(Reason.NOT_ALLOWED, url + ": " + reason);
        return status == 412 ? new ClusterReply.Outdated() : new ClusterReply.Refused(reason);
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
