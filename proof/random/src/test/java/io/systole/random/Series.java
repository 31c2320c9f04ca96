package io.systole.random;

import io.systole.cib.document.Element;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;

/// Checks one random document after another, each from its own seed: the first from the seed of the series, the others from the
/// numbers after it. So the seed of a document is enough to generate it again.
///
/// `systole.random.documents` is the number of documents, `systole.random.seed` the first seed. With `systole.random.minutes`
/// the series ends after a third of that time instead, and begins with a fresh seed unless one is given.
final class Series {
    private static final int SERIES_IN_A_RUN = 3;

    private Series() {}

    /// @param kind of the documents, for the name of a saved file
    /// @param mostChoices how many choices make the largest document
    static void check(String kind, int mostChoices, Function<Choices, Element> document) {
        Optional<Double> minutes = given("minutes").map(Double::parseDouble);
        long first =
                given("seed")
                        .map(Long::parseLong)
                        .orElseGet(() -> minutes.isPresent() ? System.currentTimeMillis() : 1);
        long most = given("documents").map(Long::parseLong).orElse(100L);
        long started = System.nanoTime();
        System.out.printf("%s: random documents from seed %d on%n", kind, first);
        long seed = first;
        while (minutes.isPresent() ? !isOver(started, minutes.get()) : seed - first < most) {
            var random = new SplittableRandom(seed);
            var drawn = random.ints(random.nextInt(mostChoices + 1)).boxed().toList();
            FailingDocuments.check(document.apply(new Choices(drawn)), kind, seed);
            seed++;
        }
        System.out.printf("%s: %d random documents kept all promises%n", kind, seed - first);
    }

    private static boolean isOver(long started, double minutes) {
        return System.nanoTime() - started > minutes * 60e9 / SERIES_IN_A_RUN;
    }

    private static Optional<String> given(String name) {
        return Optional.ofNullable(System.getProperty("systole.random." + name))
                .filter(text -> !text.isBlank());
    }
}
