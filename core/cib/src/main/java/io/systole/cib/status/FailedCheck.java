package io.systole.cib.status;

import io.systole.model.AnnotatedStepNumber;
import io.systole.model.ExitCode;
import io.systole.model.ForeignText;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// A failed service check, which marks a VM as unhealthy. It is stored in a meta-attribute of the VM, because histories are
/// overwritten and deleted. The format is `TIME HOST OCCASION failed|not-checked OUTPUT`.
///
/// @param at     the time of the check, by the host's clock
/// @param hasRun false if the check could not run
/// @param output the output of the check
public record FailedCheck(
        String resource,
        NodeName host,
        Instant at,
        Occasion occasion,
        boolean hasRun,
        String output) {

    public static final String ATTRIBUTE = "systole-unhealthy";

    private static final String FAILED = "failed";

    /// The script `check-guest` begins its message with this text if it could not run the check.
    private static final String NOT_CHECKED = "not checked: ";

    public enum Occasion {
        START,
        MIGRATION,
        OTHER,
        /// Regular attempts have failed in a row. The time is that of the first.
        REGULAR,
        /// The same only on other hosts, while the check passes on the VM's own.
        OUTSIDE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Neutralizes the output, because a guest may have written it.
    public FailedCheck {
        output = ForeignText.plain(output).strip();
    }

    /// Parses the meta-attribute. Empty for a value that neither Systole nor its script `check-guest` has written.
    public static Optional<FailedCheck> parse(String resource, String value) {
        String[] words = value.split(" ", 5);
        if (words.length < 4 || !words[0].matches("\\d{1,12}")) return Optional.empty();
        return Optional.of(
                new FailedCheck(
                        resource,
                        new NodeName(ForeignText.name(words[1])),
                        Instant.ofEpochSecond(Long.parseLong(words[0])),
                        Stream.of(Occasion.values())
                                .filter(it -> it.word().equals(words[2]))
                                .findFirst()
                                .orElse(Occasion.OTHER),
                        words[3].equals(FAILED),
                        words.length > 4 ? words[4] : ""));
    }

    /// Returns a failed check if the entry is a `migration-check` that has failed although the VM runs.
    ///
    /// @param mask hides the secrets that an agent may quote
    public static Optional<FailedCheck> of(
            String resource, NodeName host, HistoryEntry entry, UnaryOperator<String> mask) {
        if (!(entry.note() instanceof AnnotatedStepNumber.Note.ArrivalCheck)
                || !entry.hasFailed()
                || entry.exitCode() == ExitCode.NOT_RUNNING) return Optional.empty();
        // The agent puts the command before the output of the check; only the output is of
        // interest.
        String output =
                entry.exitReason()
                        .orElse("")
                        .replaceFirst("^Monitor command .*? with output: ", "");
        if (entry.hasTimedOut()) output = "it has timed out";
        boolean hasRun = !output.startsWith(NOT_CHECKED);
        return Optional.of(
                new FailedCheck(
                        resource,
                        host,
                        entry.began(),
                        Occasion.MIGRATION,
                        hasRun,
                        mask.apply(hasRun ? output : output.substring(NOT_CHECKED.length()))));
    }

    public boolean isCutOff() {
        return occasion == Occasion.OUTSIDE;
    }

    /// Whether the service has failed with a migration, so that the target is suspected.
    public boolean blamesHost() {
        return occasion == Occasion.MIGRATION && hasRun;
    }

    public FailedCheck withoutBlame() {
        return new FailedCheck(resource, host, at, Occasion.OTHER, hasRun, output);
    }

    /// Returns the value of the meta-attribute.
    public String format() {
        return "%d %s %s %s %s"
                .formatted(
                        at.getEpochSecond(),
                        host,
                        occasion.word(),
                        hasRun ? FAILED : "not-checked",
                        output)
                .strip();
    }

    /// Returns a clause such as `its check has failed after its migration to kvm2 (Connection refused)`.
    public String because() {
        String when =
                switch (occasion) {
                    case START -> "after its start on ";
                    case MIGRATION -> "after its migration to ";
                    case OTHER -> "on ";
                    case REGULAR -> "since %s on ".formatted(at);
                    case OUTSIDE -> "since %s from outside, but passes on ".formatted(at);
                };
        return (hasRun ? "its check has failed " : "its check could not run ")
                + when
                + host
                + (output.isEmpty() ? "" : " (" + output + ")");
    }

    /// Returns a sentence about the unhealthy VM, without a full stop.
    public String describe() {
        return resource
                + (occasion == Occasion.OUTSIDE ? " is cut off: " : " is unhealthy: ")
                + because();
    }

    /// Returns the next step for a check that is not regular.
    public String advice() {
        return "%s%s To dismiss the report: systole cleanup %s"
                .formatted(
                        hasRun ? "Repair the service in the guest." : "Repair the check.",
                        isUnanswered()
                                ? " A host can't reach its own guests through macvtap; check such a guest by its agent."
                                : "",
                        resource);
    }

    /// Whether this is a network check that got no answer at all.
    private boolean isUnanswered() {
        return output.matches("(tcp|https?|mysql|postgresql)://.*")
                && !output.matches(".*(Connection refused|HTTP status|: error ).*");
    }

    public boolean concerns(String resourceOrHost) {
        return resource.equals(resourceOrHost) || host.isSame(resourceOrHost);
    }
}
