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

/// Plays cases, as many at once as there are processors, and judges each.
public final class ConformanceRun {
    private final CaseDirectory directory;
    private final CaseRunner player;
    private final Optional<Path> out;

    /// @param out where to keep what came out
    public ConformanceRun(
            CaseDirectory directory, Policy policy, Instant present, Optional<Path> out) {
        this.directory = directory;
        this.player = new CaseRunner(policy, present);
        this.out = out;
    }

    /// The verdicts, in the order of the cases.
    public List<CaseResult> judge(List<RecordedCase> cases) {
        try (var workers =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
            var futures = new ArrayList<Future<CaseResult>>();
            for (RecordedCase next : cases) futures.add(workers.submit(() -> judge(next)));
            var verdicts = new ArrayList<CaseResult>();
            for (var future : futures) verdicts.add(result(future));
            return verdicts;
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

    private CaseResult judge(RecordedCase about) {
        return switch (player.play(directory.document(about), about.arguments())) {
            case CaseRunner.Outcome.Nothing(var reason) -> {
                out.ifPresent(path -> CaseDirectory.write(path, about, Map.of()));
                yield new CaseResult(
                        about,
                        EnumSet.noneOf(RecordedText.class),
                        EnumSet.noneOf(RecordedText.class),
                        Optional.of(reason));
            }
            case CaseRunner.Outcome.Texts(var texts) -> {
                // Compared first, or a case would match itself if `out` is the directory of the
                // cases.
                var result = compare(about, texts);
                out.ifPresent(path -> CaseDirectory.write(path, about, texts));
                yield result;
            }
        };
    }

    private CaseResult compare(RecordedCase about, Map<RecordedText, String> texts) {
        var equivalent = EnumSet.noneOf(RecordedText.class);
        var strict = EnumSet.noneOf(RecordedText.class);
        var problems = new ArrayList<String>();
        for (RecordedText kind : RecordedText.values()) {
            Path file = directory.expected(about, kind);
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
        return new CaseResult(about, equivalent, strict, failure);
    }
}
