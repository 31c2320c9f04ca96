package io.systole.control.cluster.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.cluster.report.LoadReport;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LoadMeterTest {
    private static final NodeName XEN1 = new NodeName("xen1");
    private static final NodeName XEN2 = new NodeName("xen2");

    private final LoadMeter meter = new LoadMeter(XEN1);
    private int minute;
    private double seconds;

    private Optional<LoadReport> sample(
            Map<String, LoadMeter.Counter> vms, List<LoadReport> others) {
        return meter.add(
                new LoadMeter.Sample(
                        Instant.ofEpochSecond(60L * minute++),
                        new LoadReport.Amount(16, 65536),
                        new LoadMeter.Counter(0, 1024),
                        vms),
                others);
    }

    private LoadReport run(double cores, int minutes) {
        Optional<LoadReport> report = Optional.empty();
        for (int i = 0; i < minutes; i++) {
            seconds += 60 * cores;
            report = sample(Map.of("db", new LoadMeter.Counter(seconds, 4096)), List.of());
        }
        return report.orElseThrow();
    }

    private static double cores(LoadReport report) {
        return report.vms().getFirst().demand().cores();
    }

    @Test
    void oneSampleIsNoReport() {
        assertEquals(Optional.empty(), sample(Map.of(), List.of()));
    }

    @Test
    void aSpikeOfOneMinuteWeighsAThirtieth() {
        assertEquals(2, cores(run(2, 60)), 1e-9);
        assertEquals(2.2, cores(run(8, 1)), 1e-9);
    }

    @Test
    void aRestartedGuestKeepsItsMean() {
        run(2, 60);
        seconds = 0;
        assertEquals(2, cores(run(0.1, 1)), 1e-9);
    }

    @Test
    void anArrivalKeepsTheMeanFromItsFormerHostAndRests() {
        sample(Map.of(), List.of());
        var former =
                LoadReport.parse(XEN2, "0 30 16.00 65536 0.00 0|db 3.00 4096 999999").orElseThrow();
        LoadReport report =
                sample(Map.of("db", new LoadMeter.Counter(0, 4096)), List.of(former)).orElseThrow();
        assertEquals(
                List.of(new LoadReport.Vm("db", new LoadReport.Amount(3, 4096), 0)), report.vms());
    }

    @Test
    void aVmThatHasLeftCountsOnItsNewHostBeforeThatReportsIt() {
        var empty = LoadReport.parse(XEN2, "0 30 16.00 65536 0.00 0").orElseThrow();
        assertEquals(
                List.of(new HostLoad(XEN1, 0, 2), new HostLoad(XEN2, 50, 6)),
                ClusterLoad.of(List.of(run(8, 5), empty), Map.of("db", XEN2)).loads());
    }

    @Test
    void aReportSurvivesItsText() {
        LoadReport report = run(2, 20);
        assertEquals(Optional.of(report), LoadReport.parse(XEN1, report.format()));
    }

    @Test
    void aMalformedReportIsUnknownAsAWhole() {
        for (String text :
                List.of(
                        "",
                        "x",
                        "0 30 0.00 65536 0.00 0",
                        "0 30 16.00 65536 0.00 0|",
                        "0 30 16.00 65536 0.00 0|db NaN 1 1",
                        "0 30 16.00 65536 0.00 0|db -1 1 1",
                        "0 30 16.00 65536 0.00 0|db 1.00 1"))
            assertEquals(Optional.empty(), LoadReport.parse(XEN1, text), text);
    }

    @Test
    void aReportIsOldAfterThreeMinutes() {
        LoadReport report = run(2, 2);
        assertTrue(report.isFresh(report.at().plusSeconds(180)));
        assertFalse(report.isFresh(report.at().plusSeconds(181)));
    }
}
