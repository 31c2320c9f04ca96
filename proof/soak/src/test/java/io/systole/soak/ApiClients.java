package io.systole.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.cluster.access.UserRole;
import io.systole.http.Authenticator;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Optional;

/// The users of the API: Prometheus, and people who sign in, look around, and leave without signing out.
record ApiClients(HttpClient client, int port) {
    static final Authenticator EVERYBODY =
            new Authenticator() {
                @Override
                public Optional<UserRole> withPassword(String user, String password) {
                    return roleOf(user);
                }

                @Override
                public Optional<UserRole> roleOf(String user) {
                    return Optional.of(UserRole.VIEWER);
                }
            };

    String get(String path) throws IOException, InterruptedException {
        return send(request(path));
    }

    void visit(String vm) throws IOException, InterruptedException {
        for (int i = 0; i < 40; i++)
            send(
                    request("/v1/session")
                            .header("Content-Type", "application/json")
                            .POST(
                                    BodyPublishers.ofString(
                                            "{\"user\": \"%s-%d\", \"password\": \"secret\"}"
                                                    .formatted(vm, i))));
        for (String path : List.of("/", "/v1/doctor", "/v1/why/" + vm, "/v1/resources/" + vm))
            get(path);
        try (var events =
                client.send(request("/v1/events").build(), BodyHandlers.ofInputStream()).body()) {
            assertTrue(events.read() > 0);
        }
    }

    void awaitState(String index) throws IOException, InterruptedException {
        for (int i = 0; !get("/v1/state").contains('"' + index + '"'); i++) {
            assertTrue(i < 6000, "the API does not show " + index);
            Thread.sleep(10);
        }
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://localhost:" + port + path));
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        var response = client.send(request.build(), BodyHandlers.ofString());
        assertEquals(200, response.statusCode(), response.body());
        return response.body();
    }
}
