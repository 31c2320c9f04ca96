package io.systole.schedulerd;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/// Writes the scheduler daemon's messages to the log file that Pacemaker's daemons share, in their format, and to syslog.
///
/// Where the log can't be written, lines are lost: scheduling continues.
final class PacemakerLog {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("MMM dd HH:mm:ss.SSS", Locale.ENGLISH);

    /// The index is syslog's number for the severity.
    private static final List<String> SEVERITIES =
            List.of("emerg", "alert", "crit", "error", "warning", "notice");

    private final BiConsumer<String, String> syslog;
    private final Optional<Path> file;
    private final String host;
    private final long process = ProcessHandle.current().pid();

    /// @param file empty where nothing is to be logged
    PacemakerLog(Optional<Path> file, String host) {
        this(file, host, (_, _) -> {});
    }

    private PacemakerLog(Optional<Path> file, String host, BiConsumer<String, String> syslog) {
        this.syslog = syslog;
        this.file = file;
        this.host = host;
    }

    /// Returns the log that Pacemaker has configured in the `PCMK_log…` environment variables.
    static PacemakerLog ofEnvironment(
            Map<String, String> environment, String host, BiConsumer<Integer, String> syslog) {
        String facility = environment.getOrDefault("PCMK_logfacility", "daemon");
        // -1 for a priority that is not in the list, such as `info`. All messages then pass.
        int threshold = SEVERITIES.indexOf(environment.getOrDefault("PCMK_logpriority", "notice"));
        return new PacemakerLog(
                Optional.ofNullable(environment.get("PCMK_logfile"))
                        .filter(name -> !name.isEmpty() && !name.equals("none"))
                        .map(Path::of),
                host,
                (severity, text) -> {
                    int level = SEVERITIES.indexOf(severity);
                    if (!facility.equals("none") && (threshold < 0 || level <= threshold))
                        syslog.accept(8 * facilityCode(facility) + level, severity + ": " + text);
                });
    }

    /// Returns syslog's code of a facility; an unknown name counts as `daemon`. A priority is 8 times this code plus the
    /// severity.
    private static int facilityCode(String facility) {
        if (facility.matches("local[0-7]")) return 16 + facility.charAt(5) - '0';
        return facility.equals("user") ? 1 : 3;
    }

    void notice(String text) {
        write("notice", text);
    }

    void warning(String text) {
        write("warning", text);
    }

    void error(String text) {
        write("error", text);
    }

    private void write(String severity, String text) {
        syslog.accept(severity, text.replace('\n', ' '));
        if (file.isEmpty()) return;
        var line =
                "%s %s pacemaker-schedulerd[%d] (systole) \t%s: %s%n"
                        .formatted(
                                TIME.format(LocalDateTime.now(ZoneId.systemDefault())),
                                host,
                                process,
                                severity,
                                text.replace('\n', ' '));
        try {
            Files.writeString(
                    file.get(), line, UTF_8, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException unwritable) {
            // There is no other place to report it.
        }
    }
}
