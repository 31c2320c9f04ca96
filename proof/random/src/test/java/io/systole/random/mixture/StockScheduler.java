package io.systole.random.mixture;

import io.systole.cli.conformance.OutputKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The installed `crm_simulate`, called in the same way as for the recorded cases.
final class StockScheduler {
    private static final String PROGRAM = "crm_simulate";

    private static final String FIRST_TITLE = "Current cluster status";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /// Exit codes from here on mean that a signal ended the program.
    private static final int CRASHED = 128;

    private final Path directory;

    /// @param directory for the files it reads and writes
    StockScheduler(Path directory) {
        this.directory = directory;
    }

    static boolean isInstalled() {
        try {
            return new ProcessBuilder(PROGRAM, "--version")
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException _) {
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Its four outputs; empty if it refuses the document, crashes, or does not finish.
    Optional<Map<OutputKind, String>> texts(String document) {
        try {
            String in = Files.writeString(directory.resolve("in.xml"), document).toString();
            Path graph = directory.resolve("graph");
            Path dot = directory.resolve("dot");
            Path summary = directory.resolve("summary");
            Path scores = directory.resolve("scores");
            Files.deleteIfExists(graph);
            var summaryRun = start(summary, "-x", in, "-S");
            var scoresRun =
                    start(scores, "-x", in, "-D", dot.toString(), "-G", graph.toString(), "-sSQ");
            boolean finished = finished(summaryRun);
            finished &= finished(scoresRun);
            if (!finished || !Files.exists(graph) || !read(summary).contains(FIRST_TITLE))
                return Optional.empty();
            var texts = new EnumMap<OutputKind, String>(OutputKind.class);
            texts.put(OutputKind.SUMMARY, read(summary));
            texts.put(OutputKind.SCORES, read(scores));
            texts.put(OutputKind.GRAPH, read(graph));
            texts.put(OutputKind.DOT, read(dot));
            return Optional.of(texts);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException failure) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + PROGRAM + " ran", failure);
        }
    }

    private static Process start(Path out, String... arguments) throws IOException {
        var command = new ArrayList<>(List.of(PROGRAM));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command);
        builder.environment().put("LC_ALL", "C");
        builder.environment().put("TZ", "UTC");
        return builder.redirectOutput(out.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /// False if it crashed or did not finish in time.
    private static boolean finished(Process process) throws InterruptedException {
        if (process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
            return process.exitValue() < CRASHED;
        process.destroyForcibly().waitFor();
        return false;
    }

    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
