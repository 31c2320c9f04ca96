package io.systole.hosts.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TickTest {
    @Test
    void eachTickIsReadOnceWhereverAMigrationCutsItsLine() {
        String written = line(41) + line(42) + line(43);
        for (int cut = 0; cut <= written.length(); cut++) {
            String source = written.substring(0, cut) + line(44);
            String target = written.substring(cut);
            var read =
                    Stream.of(source, target)
                            .flatMap(text ->
                                    Tick.parse(Path.of("host/guest"), text.getBytes(ISO_8859_1))
                                            .stream());
            assertEquals(
                    List.of(41, 42, 43, 44),
                    read.map(Tick::number).sorted().toList(),
                    "cut at " + cut);
        }
    }

    private static String line(int tick) {
        return "boot 1 tick %d|boot 1 tick %1$d\n".formatted(tick);
    }
}
