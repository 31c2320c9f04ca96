package io.systole.schedulerd;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.status.HostFact;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FactAgesTest extends RunningDaemon {
    private static final String START = "domU3_start_0";

    @ParameterizedTest
    @ValueSource(ints = {-60, 0, 60})
    void aStrayGuestCountsForItsLifetimeWhateverItsHostsClockSays(int minutesAhead)
            throws Exception {
        Instant seen = Instant.now().plus(Duration.ofMinutes(minutesAhead));
        try (var controller = start()) {
            assertFalse(operations(controller.ask(withStrayGuest(seen))).contains(START));
            skipped = HostFact.Running.LIFETIME;
            Element renewed = withStrayGuest(seen.plus(skipped));
            assertFalse(operations(controller.ask(renewed)).contains(START));
            skipped = HostFact.Running.LIFETIME.multipliedBy(2);
            assertTrue(operations(controller.ask(renewed)).contains(START), "systoled hangs");
        }
    }

    private static Element withStrayGuest(Instant seen) throws IOException {
        return founding(
                "continuity",
                "</resources>",
                "<primitive id='domU3' class='ocf' provider='heartbeat' type='Xen'/></resources>",
                "<lrm id=\"2\">",
                """
                <transient_attributes id='2'><instance_attributes id='status-2'>
                  <nvpair id='facts' name='#systole-facts' value='domU3 hidden %d domU3'/>
                </instance_attributes></transient_attributes><lrm id='2'>
                """
                        .formatted(seen.getEpochSecond()));
    }
}
