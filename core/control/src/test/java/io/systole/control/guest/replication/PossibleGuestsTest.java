package io.systole.control.guest.replication;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.xml.XmlTreeReader;
import io.systole.model.NodeName;
import java.io.StringReader;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class PossibleGuestsTest {
    private static final String STARTED = history("start", 0, 900);
    private static final String STOPPED = history("stop", 0, 900);
    private static final String STOPPED_EARLIER = history("stop", 0, 800);
    private static final String ABSENT = history("monitor", 7, 900);
    private static final String REPORTED = report(1000);
    private static final Instant NOW = Instant.ofEpochSecond(1000);

    private static String report(long seen) {
        return """
        <transient_attributes id="t"><instance_attributes id="i">
          <nvpair id="f" name="#systole-facts" value="web running %d web"/>
        </instance_attributes></transient_attributes>
        """
                .formatted(seen);
    }

    private static String history(String task, int result, long time) {
        return """
        <lrm><lrm_resources><lrm_resource id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
          <lrm_rsc_op id="web_last_0" operation="%s" call-id="1" rc-code="%d" op-status="0" interval="0" transition-key="1:1:%d:x" last-rc-change="%d"/>
        </lrm_resource></lrm_resources></lrm>
        """
                .formatted(task, result, result, time);
    }

    private static boolean isSoughtOnXen1(String xen1, String xen2) {
        String cib =
                """
                <cib>
                  <configuration>
                    <nodes><node id="1" uname="xen1"/><node id="2" uname="xen2"/></nodes>
                    <resources><primitive id="web" class="ocf" provider="heartbeat" type="VirtualDomain"/></resources>
                  </configuration>
                  <status>
                    <node_state id="1" uname="xen1" in_ccm="true" crmd="online">%s</node_state>
                    <node_state id="2" uname="xen2" in_ccm="true" crmd="online">%s</node_state>
                  </status>
                </cib>
                """
                        .formatted(xen1, xen2);
        var parsed = XmlTreeReader.parse(new StringReader(cib), "a test");
        return PossibleGuests.on(
                        new NodeName("xen1"), ((XmlTreeReader.Parsed.Tree) parsed).root(), NOW)
                .contains("web");
    }

    @Test
    void aGuestThatMayHaveOutlivedItsStopIsFollowed() {
        assertTrue(isSoughtOnXen1(STOPPED, ABSENT));
    }

    @Test
    void aGuestThatWasStartedByHandIsFollowedOnceItIsReported() {
        assertFalse(isSoughtOnXen1(ABSENT, STOPPED));
        assertTrue(isSoughtOnXen1(ABSENT + REPORTED, STOPPED));
    }

    @Test
    void onlyTheHostOfTheLastStopNeedsNoReport() {
        assertTrue(isSoughtOnXen1(STOPPED, STOPPED_EARLIER));
        assertFalse(isSoughtOnXen1(STOPPED_EARLIER, STOPPED));
        assertFalse(isSoughtOnXen1(STOPPED, STOPPED));
    }

    @Test
    void anExpiredReportOfAnotherHostIsIgnored() {
        assertTrue(isSoughtOnXen1(ABSENT + REPORTED, ABSENT + report(500)));
    }

    @Test
    void aSecondGuestIsNotFollowed() {
        assertFalse(isSoughtOnXen1(STOPPED + REPORTED, STARTED));
        assertFalse(isSoughtOnXen1(STOPPED + REPORTED, ABSENT + REPORTED));
    }
}
