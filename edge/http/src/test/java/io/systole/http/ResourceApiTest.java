package io.systole.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.control.edit.ResourceSettings;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The routes behind the web UI's buttons for one VM.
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
}
