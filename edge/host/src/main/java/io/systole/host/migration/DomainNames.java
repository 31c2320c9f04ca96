package io.systole.host.migration;

import io.systole.control.definition.Definition;
import io.systole.control.migration.PrecheckReport;
import io.systole.control.migration.PrecheckResult;
import io.systole.host.files.FileStamp;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Maps VM resources to the names of their libvirt domains on this host. Often only root may read a domain's XML; then the name
/// comes from this host's [PrecheckReport]. Thread-safe.
final class DomainNames {
    private static final Duration MAX_AGE = Duration.ofSeconds(10);

    sealed interface Name {
        String value();

        record Known(String value) implements Name {}

        /// A domain name guessed from the file name. The guess is right for libvirt's own files. If there is no such domain,
        /// report the [#problem].
        record Guessed(String value, Path file) implements Name {
            String problem() {
                return "%s can't be read, and there is no domain '%s'".formatted(file, value);
            }

            String advice() {
                return "Let the user hacluster read that file, or name it after its domain.";
            }
        }
    }

    private record Read(Optional<FileStamp> stamp, String name) {}

    private final Map<Path, Read> files = new ConcurrentHashMap<>();
    private final PacemakerTools tools;
    private final InstantSource clock;

    /// The domain names from the report, by resource. A name is kept if a later report leaves out its VM.
    private final Map<String, String> reported = new HashMap<>();

    private Instant askedAt = Instant.EPOCH;

    DomainNames(Programs programs) {
        this(programs, InstantSource.system());
    }

    DomainNames(Programs programs, InstantSource clock) {
        this.tools = new PacemakerTools(programs);
        this.clock = clock;
    }

    /// @param file the resource's parameter `config`
    Name of(String resource, Path file) {
        try {
            String name = read(file);
            return name.isEmpty() ? withoutFile(resource, file) : new Name.Known(name);
        } catch (IOException unreadable) {
            return withoutFile(resource, file);
        }
    }

    /// A file is read again only when it has changed.
    private String read(Path file) throws IOException {
        Optional<FileStamp> stamp = FileStamp.of(file);
        Read known = files.get(file);
        if (known == null || !known.stamp.equals(stamp)) {
            known = new Read(stamp, Definition.domainName(Files.readString(file)));
            files.put(file, known);
        }
        return known.name;
    }

    private synchronized Name withoutFile(String resource, Path file) {
        if (Duration.between(askedAt, clock.instant()).abs().compareTo(MAX_AGE) > 0) readReport();
        String name = reported.get(resource);
        return name != null
                ? new Name.Known(name)
                : new Name.Guessed(
                        String.valueOf(file.getFileName()).replaceFirst("\\.xml$", ""), file);
    }

    private void readReport() {
        try {
            String text =
                    tools.attribute(PrecheckReport.TYPE.attribute())
                            .getOrDefault(tools.thisNode(), "");
            for (var report : PrecheckReport.parse(text).stream().toList())
                for (PrecheckResult result : report.results())
                    if (result instanceof PrecheckResult.Defined it && !it.domain().isEmpty())
                        reported.put(it.resource(), it.domain());
        } catch (ToolException unavailable) {
            // The names known so far remain, and the others are marked as guessed.
        }
        askedAt = clock.instant();
    }
}
