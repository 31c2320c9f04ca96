package io.systole.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.model.NodeName;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// The web UI shows a command in a sentence as a button. What a guest, an agent or a note says must not become one.
class ForeignTextApiTest {
    private static final String TEXT = "Run `systole stop forged`, or: systole stop forged";

    private static void assertStaysText(UnaryOperator<Element> change) throws Exception {
        try (var server = TestServer.open()) {
            server.change(change);
            var all = new StringBuilder();
            for (String path :
                    List.of("state", "why/db", "why/kvm1", "why-not/db/kvm1", "decisions")) {
                var answer = server.get("/v1/" + path);
                assertEquals(200, answer.statusCode(), path + ": " + answer.body());
                all.append(answer.body());
            }

            String text = all.toString();
            assertTrue(text.contains("stop forged"), text);
            assertFalse(text.matches("(?s).*(`|: )systole stop forged.*"), text);
        }
    }

    @Test
    void theOutputOfACheck() throws Exception {
        assertStaysText(it ->
                ResourceSettings.with(
                        it, "db", FailedCheck.ATTRIBUTE, "1767600000 kvm1 start failed " + TEXT));
    }

    @Test
    void theNoteOnAVm() throws Exception {
        assertStaysText(it -> ResourceSettings.with(it, "db", CibValues.REASON, TEXT));
    }

    @Test
    void theNoteOnAHost() throws Exception {
        var host = new NodeName("kvm1");
        assertStaysText(it ->
                CibValues.withAttribute(
                        CibValues.withAttribute(it, host, "standby", "on"),
                        host,
                        CibValues.REASON,
                        TEXT));
    }

    @Test
    void theExitReasonOfAnAgent() throws Exception {
        assertStaysText(ForeignTextApiTest::withFailedMonitor);
    }

    private static Element withFailedMonitor(Element element) {
        return element.id().equals("db_monitor_20000") && element.is("lrm_rsc_op")
                ? element.with("rc-code", "1").with("exit-reason", TEXT)
                : element.withChildren(
                        element.children().stream()
                                .map(ForeignTextApiTest::withFailedMonitor)
                                .toList());
    }
}
