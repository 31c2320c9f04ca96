package io.systole.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The routes behind the web UI's buttons for one VM.
@Tag("ci")
class ResourceApiTest {
    private final TestServer server = TestServer.open();

    @AfterEach
    void close() {
        server.close();
    }

    private Optional<String> setting(String vm, String name) {
        return ResourceSettings.value(server.cluster.document(), vm, name);
    }

    @Test
    void aCheckIsRefusedInThePlanAndAsAChangeWhileHostsMayLackTheScript() throws Exception {
        String cause = "systoled has not reported on kvm1";
        server.expect(
                200,
                cause,
                "POST",
                "/v1/plan",
                "{'check': [{'vm': 'mail', 'spec': 'tcp://mail:25'}]}");
        server.expect(409, cause, "PUT", "/v1/service-checks/mail", "{'spec': 'tcp://mail:25'}");
        assertEquals(Optional.empty(), setting("mail", "service-check"));
    }

    @Test
    void theTimeoutOfACheckIsReadAsANumber() throws Exception {
        String path = "/v1/service-checks/mail";
        server.expect(422, "from 1s to 1h", "PUT", path, "{'spec': 'agent', 'timeout': 7200}");
        server.expect(409, "has not reported", "PUT", path, "{'spec': 'agent', 'timeout': 60}");
        server.expect(400, "must be a number", "PUT", path, "{'spec': 'agent', 'timeout': 'x'}");
        server.expect(400, "out of range", "PUT", path, "{'spec': 'agent', 'timeout': 1e30}");
    }

    @Test
    void aCheckThatCouldBeACommandIsRefused() throws Exception {
        server.expect(
                422,
                "No such check",
                "PUT",
                "/v1/service-checks/mail",
                "{'spec': 'tcp://mail:25; reboot'}");
        server.expect(404, "mail", "PUT", "/v1/service-checks/mial", "{'spec': 'agent'}");
    }

    @Test
    void aVmIsUnmanagedAndManagedAgain() throws Exception {
        server.expect(202, "", "POST", "/v1/resources/mail/unmanage", "");
        assertEquals(Optional.of("false"), setting("mail", "is-managed"));
        server.expect(202, "", "POST", "/v1/resources/mail/manage", "");
        assertEquals("true", setting("mail", "is-managed").orElse("true"));
    }

    @Test
    void aStopThatWasNotConfirmedAsAnOutageIsRefused() throws Exception {
        server.expect(
                409,
                "urn:systole:would-interrupt",
                "POST",
                "/v1/resources/db/stop?acceptOutages=false",
                "");
        assertEquals(Optional.empty(), setting("db", "target-role"));
    }

    @Test
    void aStopAcceptsOnlyTheOutageOfItsOwnResource() throws Exception {
        server.expect(409, "would be interrupted", "POST", "/v1/resources/db/stop", "");
        server.expect(409, "would be interrupted", "POST", "/v1/resources/db/restart", "");
        assertEquals(Optional.empty(), setting("db", "target-role"));
        server.expect(202, "", "POST", "/v1/resources/mail/stop", "");
    }

    @Test
    void aPinDoesNotStopItsVmUnasked() throws Exception {
        server.change(it -> ResourceSettings.with(it, "mail", "allow-migrate", "false"));
        server.change(it -> ResourceSettings.with(it, "mail", "on-drain", "relocate"));
        String elsewhere =
                ActiveOnHost.hosts(server.cluster.document(), "mail").getFirst().isSame("kvm1")
                        ? "kvm2"
                        : "kvm1";
        String pin = "{'kind': 'pin', 'host': '%s'}".formatted(elsewhere);
        server.expect(409, "mail would be interrupted", "PUT", "/v1/wishes/mail", pin);
        server.expect(202, "", "PUT", "/v1/wishes/mail?acceptOutages=true", pin);
    }

    @Test
    void anUnknownConfigurationIsNotRestored() throws Exception {
        server.expect(
                404,
                "There is no configuration '9.9'",
                "POST",
                "/v1/configurations/9.9/rollback",
                "");
    }

    @Test
    void doctorHasItsFindings() throws Exception {
        server.expect(200, "\"severity\"", "GET", "/v1/doctor", "");
    }

    private HttpResponse<String> post(String path, String header, String value) throws Exception {
        return server.send(
                server.request(path)
                        .header("Content-Type", "application/json")
                        .header(header, value)
                        .POST(BodyPublishers.noBody()));
    }

    private String tag() throws Exception {
        return server.get("/v1/configuration").headers().firstValue("ETag").orElseThrow();
    }

    @Test
    void aRollbackIsRefusedIfTheConfigurationHasChangedSinceItsPreview() throws Exception {
        server.expect(202, "", "POST", "/v1/resources/mail/unmanage", "");
        String rollback = "/v1/configurations/%s/rollback".formatted(tag().replace("\"", ""));
        server.change(it -> ResourceSettings.with(it, "mail", "is-managed", "true"));
        String seen =
                server.send("POST", "/v1/plan", "{}").headers().firstValue("ETag").orElseThrow();
        assertEquals(tag(), seen);
        server.expect(202, "", "POST", "/v1/resources/db/unmanage", "");

        assertEquals(412, post(rollback, "If-Match", seen).statusCode());
        assertEquals(Optional.of("false"), setting("db", "is-managed"));
        assertEquals(202, post(rollback, "If-Match", tag()).statusCode());
    }

    @Test
    void aRollbackWarnsThatItRestoresAccessRightsAndPasswords() throws Exception {
        server.change(it -> ResourceSettings.withParameter(it, "db", "password", "old"));
        String plan = "{'rollback': '%s'}".formatted(tag().replace("\"", ""));
        server.change(it ->
                ResourceSettings.withParameter(
                        CibValues.withOption(it, "enable-acl", "true"), "db", "password", "new"));
        server.expect(200, "also restores the access rights", "POST", "/v1/plan", plan);
        server.expect(200, "also restores the passwords", "POST", "/v1/plan", plan);
    }

    @Test
    void consentCanBeLimitedToTheOutagesThatWereShown() throws Exception {
        String stop = "/v1/resources/db/stop?acceptOutages=true";
        HttpResponse<String> refused = post(stop, "Systole-Accepted-Outages", "mail");
        assertEquals(409, refused.statusCode(), refused.body());
        var shown = TestServer.json(server.send("POST", "/v1/plan", "{\"stop\": [\"db\"]}"));
        String names =
                ((List<?>) Objects.requireNonNull(shown.get("outages")))
                        .stream()
                                .map(it -> String.valueOf(((Map<?, ?>) it).get("vm")))
                                .collect(Collectors.joining(","));
        assertEquals(202, post(stop, "Systole-Accepted-Outages", names).statusCode());
    }

    @Test
    void onlyAViewersRepetitionsOfTheChecksAreLimited() throws Exception {
        try (var guarded = TestServer.withSignIn()) {
            for (int i = 0; i < 20; i++) assertEquals(200, repeatChecks(guarded, "otto"));
            assertEquals(429, repeatChecks(guarded, "otto"));
            for (int i = 0; i < 21; i++) assertEquals(200, repeatChecks(guarded, "anna"));
        }
    }

    private static int repeatChecks(TestServer server, String user) throws Exception {
        String login = Base64.getEncoder().encodeToString((user + ":secret").getBytes(UTF_8));
        return server.send(
                        server.request("/v1/checks?repeat=true")
                                .header("Authorization", "Basic " + login))
                .statusCode();
    }
}
