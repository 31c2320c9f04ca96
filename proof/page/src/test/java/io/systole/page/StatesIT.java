package io.systole.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// States that a simulated cluster does not get into, or not at will. The test answers in place of the server.
class StatesIT extends BrowserFixture {
    private static final String SITE = "http://page.test/";

    private static final String READER =
            "{\"user\": \"guest\", \"mayChange\": false, \"reason\": \"guest may only look.\"}";

    private static final String OPERATOR =
            "{\"user\": \"anna\", \"mayChange\": true, \"host\": \"xen02\"}";

    private static final String NOBODY =
            "{\"title\": \"Sign in first\", \"status\": 401, \"detail\": \"There is no session.\"}";

    /// What the page asks for besides the state.
    private static final Map<String, String> ANSWERS =
            Map.of(
                    "/v1/dependencies",
                    "{\"orderings\": [], \"colocations\": []}",
                    "/v1/decisions",
                    "{\"decisions\": [], \"gaps\": []}",
                    "/v1/doctor",
                    """
                    {"findings": [
                      {"severity": "danger", "what": "A race.", "why": "", "accept": "systole accept fence-race"},
                      {"severity": "advice", "what": "erp stays down.", "why": "", "accepted": "<b>GPU</b>"}]}\
                    """,
                    "/v1/checks",
                    "{\"loads\": []}",
                    "/v1/maintenance",
                    "{\"state\": \"none\", \"hosts\": []}",
                    "/v1/plan",
                    """
                    {"verdict": "live", "summary": "", "takes": 0, "steps": [], "outages": [], "blockers": [], "cancelled": [],
                     "command": "systole drain xen01"}\
                    """);

    private Page open(String session) throws IOException {
        var page = open();
        page.addInitScript(read("/browser/events.js"));
        page.route(SITE + "**", route -> answer(route, session));
        page.navigate(SITE);
        if (!session.equals(NOBODY)) page.waitForFunction("() => globalThis.events");
        return page;
    }

    private static void answer(Route route, String session) {
        String path = URI.create(route.request().url()).getPath();
        var answer = new Route.FulfillOptions();
        if (path.startsWith("/v1/")) {
            String json = path.equals("/v1/session") ? session : ANSWERS.get(path);
            int status = json.equals(NOBODY) ? 401 : 200;
            route.fulfill(
                    answer.setStatus(status).setContentType("application/json").setBody(json));
            return;
        }
        String file = path.equals("/") ? "/index.html" : path;
        String type = file.substring(file.lastIndexOf('.') + 1);
        try (var in = StatesIT.class.getResourceAsStream("/web" + file)) {
            route.fulfill(
                    answer.setContentType(type.equals("js") ? "text/javascript" : "text/" + type)
                            .setBodyBytes(in.readAllBytes()));
        } catch (IOException unreadable) {
            route.abort();
        }
    }

    private static void say(Page page, String script) {
        page.evaluate("() => { " + script + " }");
    }

    private static void showCluster(Page page) {
        say(page, "globalThis.state = moving(3, 6); events.say('state', state)");
        text(page, "Protected.").waitFor();
    }

    @Test
    void untilTheClusterIsReadThePageSaysSo() throws IOException {
        var page = open(OPERATOR);
        text(page, "Reading the cluster from page.test").waitFor();
    }

    @Test
    void theHostThatServesThePageIsNamed() throws IOException {
        var page = open(OPERATOR);
        showCluster(page);
        text(page, "Live from xen02").waitFor();
    }

    @Test
    void theDoctorListsAnAcceptedRiskWithItsReason() throws IOException {
        var page = open(OPERATOR);
        showCluster(page);
        say(page, "location.hash = 'doctor'");
        text(page, "1 problem found. 1 risk accepted").waitFor();
        assertThat(page.locator(".findings .advice")).containsText("Accepted because: <b>GPU</b>");
        assertThat(page.locator(".findings .danger")).containsText("systole accept fence-race");
    }

    @Test
    void whileTheHostsChooseADcNothingCanBeChanged() throws IOException {
        var page = open(OPERATOR);
        showCluster(page);
        say(page, "location.hash = 'overview/drain/xen01'");
        assertThat(page.locator(".panel .button.main")).isEnabled();
        say(page, "const {dc, hosts, resources, ...rest} = state; events.say('state', rest)");
        text(page, "The hosts are choosing a new DC.").waitFor();
        assertThat(page.locator(".panel .button.main")).isDisabled();
        text(page, "Waits until the hosts have chosen a new DC.").waitFor();
    }

    @Test
    void whenTheConnectionBreaksProgressStops() throws IOException {
        var page = open(OPERATOR);
        showCluster(page);
        say(page, "events.say('progress', {resource: 'vm-0', share: 0.4, left: 36})");
        text(page, "40 %").waitFor();
        say(page, "events.breakDown()");
        text(page, "Connection lost.").waitFor();
        page.waitForTimeout(1200);
        assertThat(page.locator("[data-place=vm-0]")).containsText("40 %");
    }

    @Test
    void aReaderSeesEverythingAndCanChangeNothing() throws IOException {
        var page = open(READER);
        showCluster(page);
        text(page, "You have read-only access.").waitFor();
        say(page, "location.hash = 'overview/drain/xen01'");
        assertThat(page.locator(".panel .button.main")).isDisabled();
        assertThat(page.locator(".panel")).containsText("guest may only look.");
    }

    @Test
    void aVmThatIsNotHeardOfIsNeverCalledStopped() throws IOException {
        var page = open(OPERATOR);
        showCluster(page);
        say(
                page,
                "events.say('resource', {id: 'vm-0', kind: 'vm', state: 'unknown', host: 'xen01',"
                        + " hosts: ['xen01'], since: '2026-12-17T09:12:00Z'})");
        assertThat(page.locator("[data-place=vm-0]")).containsText("not heard of");
    }

    @Test
    void nothingKeepsPeopleFromSigningIn() throws IOException {
        var page = open(NOBODY);
        text(page, "Sign in with your account").waitFor();
        assertEquals(List.of(), barriers(page));
    }

    @Test
    void nothingKeepsPeopleFromUsingALargeCluster() throws IOException {
        var page = open(OPERATOR);
        say(page, "events.say('state', moving(32, 100))");
        page.locator(".skyline").waitFor();
        assertEquals(List.of(), barriers(page));
    }

    @Test
    void aThousandVmsAreSortedFilteredAndWalkedByKeys() throws IOException {
        var page = open(OPERATOR);
        say(page, "location.hash = 'vms'; events.say('state', moving(32, 1000))");
        var names = page.locator(".vm-table tbody th");
        assertThat(names).hasCount(200);
        text(page, "Show 200 more").click();
        assertThat(names).hasCount(400);
        page.getByLabel("Sort by VM").click();
        assertThat(page.locator("[aria-sort=ascending]")).hasText("VM");
        page.getByLabel("Sort by VM").click();
        assertThat(names.first()).hasText("vm-999");
        page.getByLabel("Filter by name").fill("vm-99");
        assertThat(names).hasCount(11);
        names.first().locator("a").press("ArrowDown");
        assertThat(names.nth(1).locator("a")).isFocused();
    }

    @Test
    void aVmThatRunsTwiceIsAnEmergencyOnBothHostsAndOnEachView() throws IOException {
        var page = open(OPERATOR);
        say(
                page,
                """
                const state = moving(3, 1);
                state.resources = [{id: 'erp', kind: 'vm', state: 'running', host: 'xen01', hosts: ['xen01'], twiceOn: ['xen01', 'xen02'], wishes: []}];
                state.protection = {level: 'at-risk', urgency: 'emergency', reason: 'erp runs on xen01 and xen02', mayLose: []};
                events.say('state', state)\
                """);
        assertThat(page.locator(".statement.emergency")).containsText("Emergency.");
        for (String host : List.of("xen01", "xen02"))
            assertThat(page.locator("[data-host=%s] .vm".formatted(host))).containsText("twice");
        say(page, "location.hash = 'vms'");
        assertThat(page.locator(".strip.emergency")).isVisible();
    }

    /// By the time that the browser's main thread works: this machine may have much else to do.
    @Test
    void fiveHundredVmsMoveSmoothly() throws IOException {
        var page = open(OPERATOR);
        say(page, "globalThis.state = moving(32, 500); events.say('state', state)");
        page.locator(".skyline").waitFor();
        var browser = page.context().newCDPSession(page);
        var threadTime = new JsonObject();
        threadTime.addProperty("timeDomain", "threadTicks");
        browser.send("Performance.enable", threadTime);
        double before = metric(browser.send("Performance.getMetrics"), "TaskDuration");
        int pictures = 20;
        page.evaluate(
                """
                async (pictures) => {
                    const {draw} = await import('/live/page.js');
                    for (let picture = 1; picture <= pictures; picture++) {
                        for (const {id} of state.resources)
                            events.say('progress', {resource: id, share: picture / pictures, left: pictures - picture});
                        draw();
                        await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
                    }
                }\
                """,
                pictures);
        JsonObject metrics = browser.send("Performance.getMetrics");
        double each = (metric(metrics, "TaskDuration") - before) / pictures * 1000;
        assertTrue(each < 50, "a picture takes %.0f ms".formatted(each));
        double megabytes = metric(metrics, "JSHeapUsedSize") / 1e6;
        assertTrue(megabytes < 100, "the page takes %.0f MB".formatted(megabytes));
    }

    private static double metric(JsonObject answer, String name) {
        for (var metric : answer.getAsJsonArray("metrics"))
            if (metric.getAsJsonObject().get("name").getAsString().equals(name))
                return metric.getAsJsonObject().get("value").getAsDouble();
        throw new AssertionError("no metric " + name);
    }
}
