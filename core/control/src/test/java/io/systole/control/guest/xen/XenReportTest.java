package io.systole.control.guest.xen;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.model.NodeName;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class XenReportTest {
    private static final NodeName HOST = new NodeName("xen2");
    private static final Instant AT = Instant.ofEpochSecond(1798171200);

    @Test
    void anyNameOfADomainHasTheTextThatEarlierVersionsReadAndWrite() {
        for (String name :
                List.of("vm1--incoming", "a b,c+d%41$1\\*_.~\"", "b\u00fcro\ud83d\ude00")) {
            var domain = new XenDomain(name, 7, XenDomain.State.PAUSED, false);
            var report =
                    new XenReport(
                            AT.plusSeconds(59),
                            List.of(new XenDomainReport(HOST, "vm1", domain, List.of("5f3a"))));
            String text =
                    "1798171200 vm1 %s 7 PAUSED false 5f3a"
                            .formatted(URLEncoder.encode(name, UTF_8));
            assertEquals(text, XenReport.TYPE.formatter().apply(report));
            assertEquals(
                    Map.of(HOST, report), XenReport.TYPE.parse(Map.of("xen2", text + ",other")));
        }
    }

    @Test
    void aReportExpiresButNotBecauseItsClockIsAhead() {
        var reports = XenReport.TYPE.parse(Map.of("xen2", "1798171200 vm1 vm1 7 PAUSED false"));
        assertEquals(1, XenReport.current(reports, AT.minusSeconds(900)).size());
        assertEquals(1, XenReport.current(reports, AT.plusSeconds(300)).size());
        assertEquals(List.of(), XenReport.current(reports, AT.plusSeconds(301)));
    }
}
