package io.systole.cli.conformance;

import io.systole.cli.command.Command;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.Options.Values;
import io.systole.cli.command.PolicyConverter;
import io.systole.model.Policy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// `systole conformance DIR`: runs Pacemaker's recorded scheduler tests, and counts those in which Systole's output matches.
///
/// Exit codes: 0 all are equivalent; 1 some differ; 64 wrong usage; 66 no cases in the directory; 74 `--out` is not writable.
public final class Conformance extends Command {
    final Value<Path> directory =
            options.positional(
                    "1",
                    Path.class,
                    "DIR",
                    "The directory cts/scheduler of Pacemaker's repository, or one with the same subdirectories: xml, exp, dot,"
                            + " scores and summary. If it has a file cases.tsv, only the cases listed there are run.");

    final Value<Policy> policy =
            options.named("--policy")
                    .word(
                            Policy.class,
                            PolicyConverter.KNOWN,
                            "pacemaker|continuity",
                            "Scheduling policy to use: pacemaker (the default) or continuity.");

    final Value<String> only = options.named("--only").text("NAME", "Run only this case.");

    final Values<String> times =
            options.named("-t", "--set-datetime")
                    .texts(
                            "NAME=DATETIME",
                            "Run the case NAME at this time (ISO 8601), as crm_simulate -t does. Can be repeated.");

    final Flag list =
            options.named("--list")
                    .flag(
                            "List the cases that differ, and in which outputs. This is the default without cases.tsv.");

    final Value<Path> out =
            options.named("--out")
                    .value(
                            Path.class,
                            "OUTDIR",
                            "Save Systole's results in this directory, in the same layout.");

    public Conformance() {
        describe(
                        "conformance",
                        "Compare decisions with Pacemaker's regression tests.",
                        List.of(
                                "0:all cases are equivalent",
                                "1:some cases differ",
                                "64:invalid usage",
                                "66:the directory is missing, unreadable or has no cases",
                                "74:the results could not be saved"))
                .description(
                        "",
                        "Runs the scheduler on each input, and compares its summary, transition graph, dot graph and scores with the"
                                + " expected ones. A case passes if they are equivalent: everything a user can notice is the same. Strict:"
                                + " action ids, order and repeated lines are the same as well.",
                        "",
                        "Four of Pacemaker's cases need a fixed time:",
                        "",
                        "  systole conformance pacemaker/cts/scheduler -t date-1=2005-020 \\",
                        "    -t date-2=2005-020T12:30 -t date-3=2005-020T11:30 \\",
                        "    -t 'origin=2014-05-07 00:28:00'",
                        "",
                        "At Pacemaker's commit 0a519a6, two other cases have stale expected results; Pacemaker does not run them.",
                        "");
    }

    @Override
    public Integer call() {
        var dir = new CaseDirectory(directory());
        var present = Instant.now();
        var selection = CaseSelection.allOf(dir);
        for (String setting : times.given()) selection = selection.withTime(setting, present);
        var cases = only.given().map(selection::only).orElse(selection).cases();
        var results =
                new ConformanceRun(
                                dir, policy.given().orElse(Policy.PACEMAKER), present, out.given())
                        .judge(cases);
        report(results, dir);
        return results.stream().allMatch(CaseResult::passes) ? 0 : 1;
    }

    private void report(List<CaseResult> results, CaseDirectory dir) {
        int all = results.size();
        out().println("%-10s %12s %12s   of %d".formatted("kind", "equivalent", "strict", all));
        for (OutputKind kind : OutputKind.values()) {
            long equivalent = count(results, result -> result.equivalent().contains(kind));
            long strict = count(results, result -> result.strict().contains(kind));
            out().println("%-10s %12d %12d".formatted(kind, equivalent, strict));
        }
        long passed = count(results, CaseResult::passes);
        out().println(
                        "%-10s %12d %12d"
                                .formatted(
                                        "all", passed, count(results, CaseResult::passesStrictly)));
        if (list.isGiven() || !dir.hasList())
            results.stream()
                    .filter(result -> !result.passes())
                    .forEach(result -> reportDifference(result, dir));
        out().println(passed + " passed, " + (all - passed) + " failed");
    }

    private void reportDifference(CaseResult result, CaseDirectory dir) {
        String kinds =
                result.differing().stream()
                        .map(OutputKind::toString)
                        .collect(Collectors.joining(", "));
        out().println("differs: " + result.about().name() + " (" + kinds + ")");
        result.failure()
                .ifPresent(reason -> out().println("  " + reason.lines().findFirst().orElse("")));
        RecordedCase testCase = result.about();
        dir.recordedTime(testCase)
                .filter(time -> !testCase.arguments().contains(time))
                .map(time ->
                        "  recorded at a fixed time; add -t '%s=%s'"
                                .formatted(testCase.name(), time))
                .ifPresent(out()::println);
    }

    private static long count(List<CaseResult> results, Predicate<CaseResult> wanted) {
        return results.stream().filter(wanted).count();
    }

    private Path directory() {
        return directory.given().orElseThrow();
    }
}
