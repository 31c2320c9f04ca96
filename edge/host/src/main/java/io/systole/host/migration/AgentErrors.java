package io.systole.host.migration;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Finds the error message of a failed `virsh migrate` or `xl migrate` in Pacemaker's log. The resource agents leave the message
/// out of their exit reason, but Pacemaker's executor logs their standard error.
final class AgentErrors {
    static final Path USUAL_LOG = Path.of("/var/log/pacemaker/pacemaker.log");

    private static final int TAIL_BYTES = 1 << 20;
    private static final int MAX_LENGTH = 300;

    private AgentErrors() {}

    /// Returns the error of the resource's last `migrate_to`.
    static Optional<String> last(Path log, String resource) {
        var entry =
                Pattern.compile(
                        "(?m)executing - rsc:%1$s action:migrate_to |\\s%1$s_migrate_to_0\\[\\d+] error output \\[ (.*) ]$"
                                .formatted(Pattern.quote(resource)));
        // The pattern matches the beginning of a `migrate_to`, or a line of its error output. Each
        // beginning discards the lines of the attempt before.
        var lines = new ArrayList<String>();
        for (MatchResult it : entry.matcher(tail(log)).results().toList())
            if (it.group(1) == null) lines.clear();
            else if (!it.group(1).startsWith("ocf-exit-reason:")) lines.add(it.group(1));
        return lines.stream()
                .filter(it -> it.contains("error:"))
                .findFirst()
                .or(() -> lines.stream().findFirst())
                .map(it -> it.replaceAll("^error: |[.\\s]+$", ""))
                .filter(it -> !it.isEmpty())
                .map(it -> it.substring(0, Math.min(it.length(), MAX_LENGTH)));
    }

    private static String tail(Path log) {
        try (var in = Files.newInputStream(log)) {
            in.skipNBytes(Math.max(0, Files.size(log) - TAIL_BYTES));
            return new String(in.readNBytes(TAIL_BYTES), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            return "";
        }
    }
}
