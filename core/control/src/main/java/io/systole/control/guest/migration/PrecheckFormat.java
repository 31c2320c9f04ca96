package io.systole.control.guest.migration;

import io.systole.control.cluster.report.MigrationProblem;
import io.systole.control.cluster.report.MissedPrecheck.Reason;
import io.systole.control.cluster.report.VmFinding;
import io.systole.model.ForeignText;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Formats and parses [PrecheckResult]s as `VM KIND DETAILS`, such as `web file-missing /srv/web.img`. The root helper's replies
/// and the host reports use this format.
public final class PrecheckFormat {
    private static final String NO_TARGET = "-";

    private PrecheckFormat() {}

    public static String format(PrecheckResult result) {
        return result.resource() + " " + finding(result);
    }

    /// Returns empty if the line is not a result.
    public static Optional<PrecheckResult> parse(String line) {
        String[] words = (line + " ").split(" ", 2);
        return result(words[0], words[1]);
    }

    /// Formats a result without the VM's name.
    public static String finding(PrecheckResult result) {
        return switch (result) {
            case PrecheckResult.Defined(_, var checksum, var domain) ->
                    "defines " + checksum + " " + domain;
            case PrecheckResult.Lacks(_, var kind, var subject) -> word(kind) + " " + subject;
            case PrecheckResult.Found(_, var kind, var subject) ->
                    ("found " + word(kind) + " " + subject).strip();
            case PrecheckResult.Migrated(_, var at, var took) ->
                    "migrated " + at.getEpochSecond() + " " + took.toMillis();
            case PrecheckResult.Autostarts(_, var file) -> "autostart " + file;
            case PrecheckResult.Unreachable(_, var target, var error) ->
                    "unreachable " + target + " " + error;
            case PrecheckResult.Unchecked(_, var reason, var target, var detail) ->
                    String.join(
                                    " ",
                                    "unchecked",
                                    word(reason),
                                    target.map(NodeName::value).orElse(NO_TARGET),
                                    detail)
                            .strip();
        };
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Parses what [#finding] has formatted. Returns empty for an unknown kind.
    public static Optional<PrecheckResult> result(String vm, String finding) {
        String resource = ForeignText.name(vm);
        // The appended spaces ensure three words, even if the details are missing.
        String[] words = (finding + "  ").split(" ", 3);
        return switch (words[0]) {
            case "defines" ->
                    Optional.of(new PrecheckResult.Defined(resource, words[1], words[2].strip()));
            case "migrated" ->
                    finding.strip().matches("migrated \\d{1,12} \\d{1,12}")
                            ? Optional.of(
                                    new PrecheckResult.Migrated(
                                            resource,
                                            Instant.ofEpochSecond(Long.parseLong(words[1])),
                                            Duration.ofMillis(Long.parseLong(words[2].strip()))))
                            : Optional.empty();
            case "autostart" ->
                    Optional.of(
                            new PrecheckResult.Autostarts(
                                    resource, (words[1] + " " + words[2]).strip()));
            case "unreachable" ->
                    Optional.of(
                            new PrecheckResult.Unreachable(
                                    resource,
                                    new NodeName(ForeignText.name(words[1])),
                                    words[2].strip()));
            case "found" ->
                    Stream.of(VmFinding.Kind.values())
                            .filter(it -> word(it).equals(words[1]))
                            .findFirst()
                            .map(it -> new PrecheckResult.Found(resource, it, words[2].strip()));
            case "unchecked" -> Optional.of(unchecked(resource, words[1], words[2].split(" ", 2)));
            default ->
                    Stream.of(MigrationProblem.Kind.values())
                            .filter(it -> word(it).equals(words[0]))
                            .findFirst()
                            .map(it ->
                                    new PrecheckResult.Lacks(
                                            resource, it, (words[1] + " " + words[2]).strip()));
        };
    }

    /// Parses an `unchecked` result. An unknown reason, from a later version of Systole, is read as `FILES`, because it
    /// still means that the precheck has not run.
    private static PrecheckResult unchecked(
            String resource, String reason, String[] targetAndDetail) {
        return new PrecheckResult.Unchecked(
                resource,
                Stream.of(Reason.values())
                        .filter(it -> word(it).equals(reason))
                        .findFirst()
                        .orElse(Reason.FILES),
                Optional.of(targetAndDetail[0])
                        .filter(it -> !it.isEmpty() && !it.equals(NO_TARGET))
                        .map(it -> new NodeName(ForeignText.name(it))),
                targetAndDetail.length > 1 ? targetAndDetail[1].strip() : "");
    }
}
