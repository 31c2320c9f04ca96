package io.systole.cli.conformance;

import io.systole.cli.command.Failure;
import io.systole.model.Policy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Runs Pacemaker's recorded scheduler tests, the *cases*, with Systole, one per processor, and compares the outputs with
/// the recorded ones. An output is *equivalent* if all that a user can notice is the same, and matches *strictly* if order,
/// ids and repetitions are the same as well.
public final class ConformanceRun {
    private final CaseDirectory directory;
    private final CaseRunner runner;
    private final Optional<Path> out;

    /// @param present the time for which a case is decided, unless its arguments or its CIB give one
    /// @param out     the directory in which to save Systole's outputs
    public ConformanceRun(
            CaseDirectory directory, Policy policy, Instant present, Optional<Path> out) {
        this.directory = directory;
        this.runner = new CaseRunner(policy, present);
        this.out = out;
    }

    /// Returns the results, in the order of the cases.
    public List<CaseResult> judge(List<RecordedCase> cases) {
        try (var workers =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
            var futures = new ArrayList<Future<CaseResult>>();
            for (RecordedCase next : cases) futures.add(workers.submit(() -> judge(next)));
            var results = new ArrayList<CaseResult>();
            for (var future : futures) results.add(result(future));
            return results;
        }
    }

    private static CaseResult result(Future<CaseResult> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Failure failure) throw failure;
            throw new IllegalStateException("a case could not be judged", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while cases were being judged", e);
        }
    }

    private CaseResult judge(RecordedCase testCase) {
        return switch (runner.run(directory.document(testCase), testCase.arguments())) {
            case CaseRunner.Outcome.Nothing(var reason) -> {
                out.ifPresent(path -> CaseDirectory.write(path, testCase, Map.of()));
                yield new CaseResult(
                        testCase,
                        /* equivalent= */ EnumSet.noneOf(OutputKind.class),
                        /* strict= */ EnumSet.noneOf(OutputKind.class),
                        Optional.of(reason));
            }
            case CaseRunner.Outcome.Texts(var texts) -> {
                // Compare before saving: if `out` is the directory of the cases, saving overwrites
                // the expected outputs.
                var result = compare(testCase, texts);
                out.ifPresent(path -> CaseDirectory.write(path, testCase, texts));
                yield result;
            }
        };
    }

    private CaseResult compare(RecordedCase testCase, Map<OutputKind, String> texts) {
        var equivalent = EnumSet.noneOf(OutputKind.class);
        var strict = EnumSet.noneOf(OutputKind.class);
        var problems = new ArrayList<String>();
        for (OutputKind kind : OutputKind.values()) {
            Path file = directory.expected(testCase, kind);
            try {
                String expected = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
                String actual = texts.get(kind);
                if (actual == null) continue;
                if (TextComparison.equivalent(kind, expected, actual)) equivalent.add(kind);
                if (TextComparison.strict(kind, expected, actual)) strict.add(kind);
            } catch (IOException e) {
                problems.add(FileProblem.describe(file, e));
            }
        }
        Optional<String> failure =
                problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
        return new CaseResult(testCase, equivalent, strict, failure);
    }
}
