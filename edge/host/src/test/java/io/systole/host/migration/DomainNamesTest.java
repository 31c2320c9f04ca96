package io.systole.host.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.host.migration.DomainNames.Name;
import io.systole.pacemaker.tools.Programs.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DomainNamesTest {
    @TempDir private Path directory;
    private Instant now = Instant.parse("2026-01-05T09:00:00Z");
    private String report = "1 0 boot|web defines 123 www";
    private final DomainNames names =
            new DomainNames(
                    (_, command) ->
                            new Result(
                                    0,
                                    command.contains("crm_node")
                                            ? "kvm1"
                                            : """
                                            name="a" host="kvm1" value="%s"
                                            name="a" host="kvm2" value="1 0 boot|db defines 1 other"
                                            """
                                                    .formatted(report),
                                    ""),
                    () -> now);

    @Test
    void theXmlComesFirst() throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("a.xml"), "<domain>\n<name>new</name>\n</domain>");
        assertEquals(new Name.Known("new"), names.of("web", file));
    }

    @Test
    void theNameOfAnUnreadableXmlComesFromTheCheckReportAndIsKept() {
        assertEquals(new Name.Known("www"), names.of("web", directory.resolve("a.xml")));
        report = "2 0 boot";
        now = now.plusSeconds(60);
        assertEquals(new Name.Known("www"), names.of("web", directory.resolve("a.xml")));
    }

    @Test
    void theNameOfTheFileIsAGuessUntilThisHostReports() {
        Path file = directory.resolve("a.xml");
        assertEquals(new Name.Guessed("a", file), names.of("db", file));
        report = "2 0 boot|db defines 1 database";
        now = now.plusSeconds(60);
        assertEquals(new Name.Known("database"), names.of("db", file));
    }
}
