package io.systole.cli.conformance;

import io.systole.cib.rule.RuleDateParser;
import io.systole.cli.command.Failure;
import io.systole.model.SpellingSuggestion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// The recorded cases that `systole conformance` is to run. Each method throws a [Failure] for an invalid argument.
record CaseSelection(List<RecordedCase> cases) {
    private static final String NEXT_STEP =
            "Pass the directory cts/scheduler of Pacemaker's repository, or one with the same layout.";

    static CaseSelection allOf(CaseDirectory dir) {
        Path path = dir.path();
        if (!Files.isDirectory(path))
            throw noInput(
                    path + (Files.exists(path) ? ": not a directory" : ": no such directory"));
        if (!Files.isExecutable(path)) throw noInput(path + ": permission denied");
        if (!dir.hasList() && !Files.isDirectory(dir.inputs()))
            throw noCases(dir, "it has neither a subdirectory xml nor cases.tsv");
        Path source = dir.hasList() ? dir.list() : dir.inputs();
        try {
            var cases = dir.cases();
            if (cases.isEmpty() && !dir.hasList())
                throw noCases(dir, "its subdirectory xml has no file NAME.xml");
            // The top of Pacemaker's repository has a directory xml too, for its schemas.
            if (!dir.hasList() && !hasExpectedResults(path))
                throw noCases(dir, "it has no expected results (exp, dot, scores, summary)");
            // This only checks that each name makes a valid path.
            cases.forEach(dir::document);
            return new CaseSelection(cases);
        } catch (IOException failure) {
            throw new Failure(
                    Failure.NO_INPUT,
                    FileProblem.describe(source, failure) + "\nFix it, and run the command again.");
        } catch (InvalidPathException _) {
            throw new Failure(
                    Failure.NO_INPUT,
                    source
                            + ": a case's name is not a valid file name\nRename or remove the case.");
        }
    }

    private static boolean hasExpectedResults(Path directory) {
        return Stream.of(OutputKind.values())
                .anyMatch(kind -> Files.isDirectory(directory.resolve(kind.extension())));
    }

    /// Returns the failure for a directory without cases. It suggests `cts/scheduler`, `scheduler` or `..` if the cases are
    /// there.
    private static Failure noCases(CaseDirectory dir, String cause) {
        Path path = dir.path();
        String nextStep =
                Stream.of("cts/scheduler", "scheduler", "..")
                        .map(near -> new CaseDirectory(path.resolve(near).normalize()))
                        .filter(near ->
                                Files.isDirectory(near.inputs()) && hasExpectedResults(near.path()))
                        .findFirst()
                        .map(near -> near.path().toString())
                        .map(near -> "Use this directory instead: " + (near.isEmpty() ? "." : near))
                        .orElse(NEXT_STEP);
        return new Failure(
                Failure.NO_INPUT, path + ": no test cases, because " + cause + "\n" + nextStep);
    }

    private static Failure noInput(String problem) {
        return new Failure(Failure.NO_INPUT, problem + "\n" + NEXT_STEP);
    }

    /// @param setting `NAME=DATETIME`; replaces the arguments that `cases.tsv` has for this case
    CaseSelection withTime(String setting, Instant present) {
        int equals = setting.lastIndexOf('=');
        if (equals < 1) throw badTime(setting, "expected NAME=DATETIME");
        String name = setting.substring(0, equals);
        String time = setting.substring(equals + 1);
        requireCase(name);
        if (RuleDateParser.parse(time, present).isEmpty())
            throw badTime(setting, "'" + time + "' is not an ISO 8601 date");
        var timed = new RecordedCase(name, List.of("-t", time));
        return new CaseSelection(
                cases.stream().map(one -> one.name().equals(name) ? timed : one).toList());
    }

    private static Failure badTime(String setting, String cause) {
        return new Failure(
                Failure.USAGE,
                "--set-datetime '%s': %s\nFor example: --set-datetime my-case=2026-01-20T12:30"
                        .formatted(setting, cause));
    }

    CaseSelection only(String name) {
        requireCase(name);
        return new CaseSelection(cases.stream().filter(one -> one.name().equals(name)).toList());
    }

    private void requireCase(String name) {
        var names = cases.stream().map(RecordedCase::name).toList();
        if (names.contains(name)) return;
        String advice = new SpellingSuggestion(names).advice(name);
        throw new Failure(
                Failure.USAGE,
                "there is no case '%s'\n%s"
                        .formatted(
                                name,
                                advice.isBlank()
                                        ? "A case is named after its file xml/NAME.xml."
                                        : advice.strip()));
    }
}
