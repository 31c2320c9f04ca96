package io.systole.http;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibWriter;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.RunOptions;
import io.systole.model.NodeName;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class ApiTest {
    private static final NodeName KVM1 = new NodeName("kvm1");

    private final TestServer server = TestServer.open();

    @AfterEach
    void close() {
        server.close();
    }

    private static void assertRefused(int status, String detail, HttpResponse<String> response)
            throws Exception {
        assertEquals(status, response.statusCode(), response.body());
        assertEquals(
                "application/problem+json", response.headers().firstValue("Content-Type").get());
        assertEquals(detail, TestServer.json(response).get("detail"));
    }

    @Test
    void theStateReportsWhetherTheClusterIsProtected() throws Exception {
        var state = TestServer.json(server.get("/v1/state"));
        assertEquals("office", state.get("cluster"));
        assertEquals("at-risk", Parts.of(state, "protection", "level"));
        assertEquals(
                "kvm2 can't be fenced: the last attempt with fence-kvm2 has failed",
                Parts.of(state, "protection", "reason"));
        assertEquals(List.of("kvm1", "kvm3"), Parts.of(state, "protection", "mayLose"));
        assertEquals(3, ((List<?>) Parts.of(state, "hosts")).size());
    }

    @Test
    void aDrainIsRefusedWithItsOutagesUnlessTheyAreAccepted() throws Exception {
        var refused = server.send("POST", "/v1/drains", "{\"hosts\":[\"kvm1\"]}");
        assertRefused(
                409,
                "admin-ip would be interrupted: kvm1 is on standby; admin-ip can't migrate live: it runs on one host at a time.",
                refused);
        assertEquals("urn:systole:would-interrupt", TestServer.json(refused).get("type"));
        var accepted =
                server.send(
                        "POST",
                        "/v1/drains",
                        "{\"hosts\":[\"kvm1\"],\"reason\":\"new kernel\",\"acceptOutages\":true}");
        assertEquals(202, accepted.statusCode(), accepted.body());
        assertEquals("/v1/drains/kvm1", accepted.headers().firstValue("Location").get());
        assertTrue(Drain.isOn(server.cluster.document(), KVM1));
        assertEquals("new kernel", Drain.reason(server.cluster.document(), KVM1).get());
    }

    @Test
    void theWorkOfARunWithRebootsIsNotDoneWithoutANewBoot() throws Exception {
        server.cluster.changeStatus(document ->
                asWorking(
                        new RunOptions(true, false, true, false)
                                .in(
                                        MaintenanceRun.begin(document, List.of(KVM1)),
                                        HostPrechecks.NONE)));
        var run = TestServer.json(server.get("/v1/maintenance"));
        assertEquals("systole maintenance resume --reboot", run.get("resume"));
        assertRefused(
                409,
                "kvm1 has not rebooted, as the run asks. To continue: systole maintenance resume --reboot. To skip the host: systole maintenance skip",
                server.send("POST", "/v1/maintenance/worked", ""));
    }

    private static Element asWorking(Element element) {
        return element.attribute("name", "").equals("systole-run")
                ? element.with(
                        "value", element.attribute("value", "").replace("waiting", "working"))
                : element.withChildren(
                        element.children().stream().map(ApiTest::asWorking).toList());
    }

    @Test
    void aDrainOrARunThatCannotEmptyItsHostChangesNothing() throws Exception {
        server.cluster.changeStatus(document -> ResourceSettings.managed(document, "ldap", false));
        Element before = server.cluster.document();
        String drain = "{\"hosts\":[\"kvm1\"],\"acceptOutages\":true,\"partly\":%s}";
        assertEquals(409, server.send("POST", "/v1/drains", drain.formatted(false)).statusCode());
        assertEquals(
                409, server.send("POST", "/v1/maintenance", "{\"hosts\":[\"kvm1\"]}").statusCode());
        assertEquals(before, server.cluster.document());
        assertEquals(202, server.send("POST", "/v1/drains", drain.formatted(true)).statusCode());
    }

    @Test
    void aPlanReportsWhatADrainWouldDo() throws Exception {
        var plan = TestServer.json(server.send("POST", "/v1/plan", "{\"drain\":[\"kvm3\"]}"));
        assertEquals("live", plan.get("verdict"));
        assertEquals("systole drain kvm3", plan.get("command"));
    }

    @Test
    void wrongNamesGetACorrection() throws Exception {
        assertRefused(
                404,
                "There is no host or resource 'ldpa'. Maybe you mean 'ldap'.",
                server.get("/v1/why/ldpa"));
        assertRefused(
                400,
                "There is no member 'drian'. Maybe you mean 'drain'.",
                server.send("POST", "/v1/plan", "{\"drian\":[\"kvm1\"]}"));
        assertRefused(
                422,
                "There is no host 'kvm9'. Maybe you mean 'kvm1'.",
                server.send("POST", "/v1/drains", "{\"hosts\":[\"kvm9\"]}"));
    }

    @Test
    void theLastFencingThatWorkedIsTheProofThatAHostCanBeFenced() throws Exception {
        var fencings = TestServer.json(server.get("/v1/fencings"));
        var hosts = (List<?>) requireNonNull(fencings.get("hosts"));
        assertFalse(Parts.map(hosts.getFirst()).containsKey("proof"));
        assertEquals("2026-01-05T08:00:00Z", Parts.of(hosts.get(1), "proof", "at"));
        assertEquals("2026-01-05T09:00:00Z", Parts.of(hosts.get(1), "last", "at"));
    }

    @Test
    void theServerReportsOnWhichHostItRuns() throws Exception {
        assertEquals("kvm1", TestServer.json(server.get("/v1/session")).get("host"));
    }

    @Test
    void aConfigurationReplacesOnlyTheOneItWasMadeOf() throws Exception {
        var read = server.get("/v1/configuration");
        String tag = read.headers().firstValue("ETag").get();
        String changed = read.body().replace("value=\"office\"", "value=\"bureau\"");
        assertEquals(428, put(changed, "").statusCode());
        assertEquals(204, put(changed, tag).statusCode());
        assertEquals(412, put(read.body(), tag).statusCode());
        assertTrue(server.get("/v1/configuration").body().contains("bureau"));
    }

    @Test
    void aMaintenanceRunTakesLongerThanItsDrainBecauseVmsMoveBack() throws Exception {
        long drain = plannedSeconds("{\"drain\":[\"kvm1\"]}");
        long run = plannedSeconds("{\"maintain\":[\"kvm1\"]}");
        assertTrue(run > drain, run + " s for the run, " + drain + " s for its drain");
    }

    private long plannedSeconds(String request) throws Exception {
        var plan = TestServer.json(server.send("POST", "/v1/plan", request));
        return ((Number) Parts.of(plan, "takes")).longValue();
    }

    private HttpResponse<String> put(String xml, String tag) throws Exception {
        var request =
                server.request("/v1/configuration")
                        .header("Content-Type", "application/xml")
                        .PUT(BodyPublishers.ofString(xml));
        if (!tag.isEmpty()) request.header("If-Match", tag);
        return server.send(request);
    }

    @Test
    void whoChangedSomethingAndWhyIsKeptWithTheChange() throws Exception {
        String me = System.getProperty("user.name");
        var requests =
                List.of(
                        "DELETE /v1/wishes/db",
                        "POST /v1/resources/db/stop",
                        "POST /v1/maintenance/pause",
                        "POST /v1/maintenance/abort");
        server.send("POST", "/v1/maintenance", "{\"hosts\":[\"kvm1\",\"kvm2\"]}");
        server.send("PUT", "/v1/wishes/db", "{\"kind\":\"avoid\",\"host\":\"kvm1\"}");
        for (int i = 0; i < requests.size(); i++) {
            String[] request = requests.get(i).split(" ");
            String consent = request[1].endsWith("stop") ? "&acceptOutages=true" : "";
            var response =
                    server.send(request[0], request[1] + "?reason=because%20" + i + consent, "");
            assertEquals(202, response.statusCode(), response.body());
            Element document = server.cluster.document();
            assertEquals(me, document.attribute("update-user", ""));
            assertTrue(CibWriter.write(document).contains("because " + i), requests.get(i));
            server.cluster.change(document, document.with("update-user", "nobody"));
        }

        var read = server.get("/v1/configuration");
        String changed = read.body().replace("value=\"office\"", "value=\"bureau\"");
        var put =
                server.request("/v1/configuration?reason=new%20name")
                        .header("Content-Type", "application/xml")
                        .header("If-Match", read.headers().firstValue("ETag").get())
                        .PUT(BodyPublishers.ofString(changed));
        assertEquals(204, server.send(put).statusCode());
        assertEquals(me, server.cluster.document().attribute("update-user", ""));
        assertEquals(
                Optional.of("new name"),
                CibValues.option(server.cluster.document(), CibValues.REASON));
    }

    @Test
    void aConfigurationWithNewErrorsIsRefused() throws Exception {
        var read = server.get("/v1/configuration");
        String tag = read.headers().firstValue("ETag").get();
        var refused = put(read.body().replace("first=\"ldap\"", "first=\"ldpa\""), tag);
        assertEquals(422, refused.statusCode());
        assertTrue(refused.body().contains("Maybe you mean 'ldap'"), refused.body());
    }

    @Test
    void pagesOfOtherSitesChangeNothing() throws Exception {
        var foreign =
                server.request("/v1/drains")
                        .header("Origin", "https://elsewhere.example")
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString("{\"hosts\":[\"kvm1\"]}"));
        assertEquals(403, server.send(foreign).statusCode());
        var form =
                server.request("/v1/drains")
                        .header("Content-Type", "text/plain")
                        .POST(BodyPublishers.ofString("{\"hosts\":[\"kvm1\"]}"));
        assertEquals(415, server.send(form).statusCode());
    }
}
