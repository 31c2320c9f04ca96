package io.systole.host.xen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.control.load.LoadMeter;
import io.systole.control.report.LoadReport;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class XenLoadTest {
    private static final String ANSWER =
            """
            nr_cpus                : 8
            total_memory           : 32768
            xen_commandline        : placeholder %s
            Name                                        ID   Mem VCPUs\tState\tTime(s)
            Domain-0                                     0  4096     8     r-----     100.5
            guest                                        3  2048     2     -b----      20.0
            unmanaged                                    4   512     1     -b----       1.0
            other--incoming                              5  1024     0     --p---       0.0
            ok
            """;

    private static LoadMeter.Sample sample(String text) throws IOException {
        return XenLoad.parse(text, Instant.EPOCH, Map.of("guest", "db"), 700);
    }

    @Test
    void whatIsNoResourceIsAFixedLoad() throws IOException {
        assertEquals(
                new LoadMeter.Sample(
                        Instant.EPOCH,
                        new LoadReport.Amount(8, 32768),
                        new LoadMeter.Counter(101.5, 4608),
                        Map.of("db", new LoadMeter.Counter(20, 2048))),
                sample(ANSWER.formatted("dom0_mem=4096M")));
    }

    @Test
    void aDomain0ThatBalloonsCountsWithWhatItUses() throws IOException {
        assertEquals(1212, sample(ANSWER.formatted("")).other().memory());
    }

    @Test
    void anAnswerWithoutTheSizeOfTheHostIsNoSample() {
        assertThrows(IOException.class, () -> sample("ok"));
    }
}
