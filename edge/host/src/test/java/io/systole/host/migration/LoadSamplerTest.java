package io.systole.host.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.control.load.LoadMeter;
import io.systole.control.report.LoadReport;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoadSamplerTest {
    private static final String STATISTICS =
            """
            Domain: 'guest'
              cpu.time=20000000000
              cpu.user=1
              balloon.current=2097152
              balloon.rss=1048576
              vcpu.0.time=9000000000
              vcpu.0.delay=3000000000
              vcpu.1.delay=2000000000

            Domain: 'unmanaged'
              cpu.time=7000000000
            """;

    private static LoadMeter.Sample sample(Path proc, Programs.Result answer)
            throws IOException, ToolException {
        Files.writeString(
                proc.resolve("meminfo"), "MemTotal:  8388608 kB\nMemAvailable:  4194304 kB\n");
        Files.writeString(proc.resolve("stat"), "cpu  1 1\ncpu0 1 1\ncpu1 1 1\n");
        for (String guest : List.of("guest", "unmanaged")) {
            Path process = Files.createDirectory(proc.resolve(Integer.toString(guest.length())));
            Files.writeString(
                    process.resolve("stat"),
                    "1 (qemu-system-x86) S 1 1 1 0 -1 0 0 0 0 0 500 200 0 0 20 0 1 0 77");
            Files.writeString(
                    process.resolve("cmdline"), "qemu -name guest=" + guest + ",debug-threads=on");
        }
        return new LoadSampler((_, _) -> answer, proc)
                .ofLibvirt(Instant.EPOCH, Map.of("", Map.of("guest", "db")), Set.of("db"));
    }

    @Test
    void waitingForACoreIsDemandAndOtherGuestsAreAFixedLoad(@TempDir Path proc)
            throws IOException, ToolException {
        assertEquals(
                new LoadMeter.Sample(
                        Instant.EPOCH,
                        new LoadReport.Amount(2, 8192),
                        new LoadMeter.Counter(7, 3072),
                        Map.of("db", new LoadMeter.Counter(25, 2048))),
                sample(proc, new Programs.Result(0, STATISTICS, "")));
    }

    @Test
    void aHostWhoseLibvirtFailsDoesNotLookIdle(@TempDir Path proc) {
        var failure =
                assertThrows(
                        IOException.class,
                        () -> sample(proc, new Programs.Result(1, "", "error: failed to connect")));
        assertEquals("`virsh domstats` fails: error: failed to connect", failure.getMessage());
    }
}
