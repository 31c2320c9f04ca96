package io.systole.control.cluster.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportAttributesTest {
    private static final NodeName HOST = new NodeName("kvm1");
    private static final Instant NOON = Instant.parse("2026-01-05T12:00:00Z");
    private static final LoadReport LOAD =
            LoadReport.parse(HOST, NOON.getEpochSecond() + " 30 16.00 65536 0.50 0").orElseThrow();

    private final ReportAttributes attributes = ReportAttributes.ofLoads(List.of(LOAD));

    @Test
    void aReportIsCurrentUpToItsMaximumAge() {
        assertEquals(
                new HostReport.Current<>(HOST, LOAD),
                attributes.read(LoadReport.TYPE, HOST, NOON.plusSeconds(180)));
    }

    @Test
    void aReportIsOutdatedWhicheverClockIsAhead() {
        for (int seconds : List.of(181, -181))
            assertEquals(
                    new HostReport.Outdated<>(HOST, LOAD, Duration.ofSeconds(181)),
                    attributes.read(LoadReport.TYPE, HOST, NOON.plusSeconds(seconds)));
    }

    @Test
    void anUnknownReportHasItsCause() {
        var other = new NodeName("kvm2");
        assertEquals(
                new HostReport.Unknown<>(other, "systoled has not reported"),
                attributes.read(LoadReport.TYPE, other, NOON));
        assertEquals(
                new HostReport.Unknown<>(HOST, "timeout"),
                ReportAttributes.unreadable("timeout").read(LoadReport.TYPE, HOST, NOON));
    }
}
