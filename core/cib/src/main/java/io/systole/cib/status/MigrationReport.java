package io.systole.cib.status;

import io.systole.cib.document.Element;
import io.systole.model.ForeignText;
import io.systole.model.LenientParser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// A report by `systoled` about an operation of a live migration, with details that the agent doesn't report. A host keeps its
/// reports in one transient attribute: `KEY aborted TEXT|KEY failed TEXT|KEY paused MILLISECONDS`.
public sealed interface MigrationReport {
    /// The name of the transient attribute. Pacemaker's tools don't show names that begin with `#`.
    String ATTRIBUTE = "#systole-migration-reports";

    /// Returns the transition key of the operation.
    String key();

    /// `migrate_to` was aborted for a reason outside of the migration. It doesn't count as a failed attempt.
    record Aborted(String key, String reason) implements MigrationReport {}

    /// `migrate_to` has failed with this error.
    record Failed(String key, String error) implements MigrationReport {
        private static final String GONE = "the guest no longer runs on its source";

        /// Creates the report of a failure after which the source's hypervisor does not find the guest.
        public static Failed withoutGuest(String key, Optional<String> error) {
            return new Failed(key, error.map(it -> it + "; " + GONE).orElse(GONE));
        }

        public boolean isGuestGone() {
            return error.endsWith(GONE);
        }
    }

    /// How long the guest was paused before `migrate_from`.
    record Paused(String key, Duration pause) implements MigrationReport {}

    /// Returns the reports in one `node_state`.
    static List<MigrationReport> in(Element nodeState) {
        for (Element attributes : nodeState.children())
            if (attributes.is("transient_attributes"))
                for (Element block : attributes.children())
                    for (Element pair : block.children())
                        if (pair.attribute("name", "").equals(ATTRIBUTE))
                            return parse(pair.attribute("value", ""));
        return List.of();
    }

    /// Returns the reports of all hosts, by key.
    static Map<String, MigrationReport> all(Element document) {
        var reports = new LinkedHashMap<String, MigrationReport>();
        document.grandchildren("status", "node_state")
                .forEach(state -> in(state).forEach(it -> reports.put(it.key(), it)));
        return reports;
    }

    /// Parses the attribute. Skips unknown entries, because a later version may have written them.
    private static List<MigrationReport> parse(String value) {
        var reports = new ArrayList<MigrationReport>();
        for (String each : value.split("\\|", -1)) {
            String[] words = each.split(" ", 3);
            if (words.length < 3) continue;
            switch (words[1]) {
                case "aborted" -> reports.add(new Aborted(words[0], ForeignText.plain(words[2])));
                case "failed" -> reports.add(new Failed(words[0], ForeignText.plain(words[2])));
                case "paused" ->
                        LenientParser.integer(words[2])
                                .ifPresent(it ->
                                        reports.add(new Paused(words[0], Duration.ofMillis(it))));
                default -> {}
            }
        }
        return reports;
    }

    /// Returns the value of the attribute.
    static String format(Collection<MigrationReport> reports) {
        return reports.stream()
                .map(it -> it.format().replaceAll("[|\\p{Cntrl}]", " "))
                .collect(Collectors.joining("|"));
    }

    private String format() {
        return switch (this) {
            case Aborted(var key, var reason) -> key + " aborted " + reason;
            case Failed(var key, var error) -> key + " failed " + error;
            case Paused(var key, var pause) -> key + " paused " + pause.toMillis();
        };
    }
}
