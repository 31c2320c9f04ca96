package io.systole.random.mixture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.cib.document.Element;
import io.systole.random.Choices;
import io.systole.random.DocumentReducer;
import io.systole.random.Documents;
import io.systole.random.mixture.SchedulerComparison.Difference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares random clusters, each from its own seed, for as long as `-Pmixtures -Dminutes=…` says, beginning with `-Dseed`.
///
/// Not part of a build, because the differences depend on the installed version of `crm_simulate`. The first document of each kind
/// of difference is reduced and saved in `target/mixtures`, with the differences beside it.
class MixturesIT {
    private static final int CHOICES = 3000;

    /// Neighbouring seeds of {@link Random} give similar first numbers; this factor keeps them apart.
    private static final long APART = 0x9E3779B97F4A7C15L;

    private final Map<String, Integer> signatures = new TreeMap<>();
    private final Map<VersionDifference, Integer> versions = new TreeMap<>();

    @TempDir Path temporary;

    @Test
    void bothSchedulersGiveTheSameAnswers() throws IOException {
        String minutes = System.getProperty("systole.mixtures.minutes", "");
        assumeTrue(!minutes.isBlank(), "not requested: -Pmixtures -Dminutes=10 compares that long");
        assumeTrue(
                StockScheduler.isInstalled(), "crm_simulate is missing: nothing to compare with");
        String given = System.getProperty("systole.mixtures.seed", "");
        long first = given.isBlank() ? System.currentTimeMillis() : Long.parseLong(given);
        long end = System.nanoTime() + (long) (Double.parseDouble(minutes) * 60e9);
        var comparison = new SchedulerComparison(new StockScheduler(temporary));
        int compared = 0;
        int equal = 0;
        for (long seed = first; seed == first || System.nanoTime() < end; seed++) {
            var document = document(seed);
            var difference = comparison.difference(document);
            if (difference.isEmpty()) continue;
            compared++;
            if (difference.get().isNone()) equal++;
            else record(seed, document, difference.get(), comparison);
        }
        System.out.printf(
                "%d mixtures from seed %d on, %d with the same answers%n", compared, first, equal);
        versions.forEach((why, count) -> System.out.println(count + " differ: " + why));
        assertEquals(Map.of(), signatures, "kinds of differences, and how often each occurred");
    }

    private static Element document(long seed) {
        var numbers = new Random(seed * APART).ints(CHOICES, 0, 1 << 16).boxed().toList();
        return new MixedCluster(new Choices(numbers)).document();
    }

    private void record(
            long seed, Element document, Difference difference, SchedulerComparison comparison)
            throws IOException {
        if (difference.version().isPresent()) {
            versions.merge(difference.version().get(), 1, Integer::sum);
            return;
        }
        String signature = difference.signature();
        if (signatures.merge(signature, 1, Integer::sum) > 1) return;
        Element small =
                DocumentReducer.of(
                        document,
                        smaller -> signature(comparison, smaller).equals(Optional.of(signature)));
        var directory = Path.of(System.getProperty("systole.mixtures.findings", "target/mixtures"));
        Files.createDirectories(directory);
        Files.writeString(directory.resolve(seed + ".xml"), Documents.text(small));
        var text = new StringBuilder("seed " + seed + ": " + signature + "\n");
        comparison
                .difference(small)
                .ifPresent(left ->
                        left.lines()
                                .forEach((kind, lines) ->
                                        text.append(
                                                kind
                                                        + "\n  "
                                                        + String.join("\n  ", lines)
                                                        + "\n")));
        Files.writeString(directory.resolve(seed + ".txt"), text);
    }

    private static Optional<String> signature(SchedulerComparison comparison, Element document) {
        return comparison
                .difference(document)
                .filter(it -> !it.isNone() && it.version().isEmpty())
                .map(Difference::signature);
    }
}
