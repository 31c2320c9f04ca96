package io.systole.random;

import io.systole.cib.document.Element;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Reduces and saves documents that break a promise.
final class FailingDocuments {
    private static final int SHORT = 60;

    private FailingDocuments() {}

    /// @param seed the one from which the document was generated
    static void check(Element root, String kind, long seed) {
        var wrong = wrong(root);
        if (wrong.isEmpty()) return;
        String name = name(wrong.get());
        Element small =
                DocumentReducer.of(
                        root,
                        smaller -> wrong(smaller).filter(it -> name(it).equals(name)).isPresent());
        Path file = save(small, kind + "-" + seed);
        throw new AssertionError(
                message(wrong.get(), seed, file, Documents.text(small)), wrong.get());
    }

    /// Everything is in the message, because often only the end of a long build log is seen.
    private static String message(Throwable wrong, long seed, Path file, String document) {
        return "seed %d: %s; repeat with -Dsystole.random.seed=%d -Dsystole.random.documents=1; the reduced document is in %s%s"
                .formatted(
                        seed,
                        wrong instanceof Promises.Broken ? wrong.getMessage() : wrong.toString(),
                        seed,
                        file,
                        document.lines().count() < SHORT ? "\n" + document : "");
    }

    private static Optional<Throwable> wrong(Element root) {
        try {
            TimeLimited.run(() -> Promises.check(root));
            return Optional.empty();
        } catch (RuntimeException | Error failure) {
            return Optional.of(failure);
        }
    }

    /// Failures with the same name probably have the same cause.
    private static String name(Throwable wrong) {
        if (wrong instanceof Promises.Broken broken) return broken.promise();
        var place = wrong.getStackTrace();
        return wrong.getClass().getSimpleName() + (place.length == 0 ? "" : " in " + place[0]);
    }

    private static Path save(Element root, String name) {
        try {
            var directory =
                    Path.of(System.getProperty("systole.random.findings", "target/findings"));
            Files.createDirectories(directory);
            return Files.writeString(directory.resolve(name + ".xml"), Documents.text(root));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
