package io.systole.random;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The documents to damage.
final class SourceDocuments {
    private static final Path HOME = Path.of(System.getProperty("systole.home", "../.."));
    private static final long LARGEST = 200_000;

    private final List<Path> files = new ArrayList<>();

    private SourceDocuments(List<Path> directories) {
        directories.forEach(this::collect);
        if (files.isEmpty()) throw new IllegalStateException("no documents below " + directories);
    }

    static SourceDocuments examples() {
        return new SourceDocuments(List.of(HOME.resolve("examples")));
    }

    /// Skips the test unless all of the regression data is next to the project.
    static SourceDocuments regressionData() {
        List<Path> directories =
                Stream.of("cts", "continuity", "fuzz")
                        .map(set -> HOME.resolve("../shared/" + set + "/xml"))
                        .toList();
        for (Path directory : directories)
            assumeTrue(Files.isDirectory(directory), "there is no " + directory);
        return new SourceDocuments(directories);
    }

    private void collect(Path directory) {
        try (var found = Files.walk(directory)) {
            found.filter(file -> file.toString().endsWith(".xml") && size(file) < LARGEST)
                    .sorted()
                    .forEach(files::add);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static long size(Path file) {
        try {
            return Files.size(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// Some cases of the regression data are meant to be refused.
    Element any(Choices choices) {
        try {
            Path file = choices.of(files);
            return Documents.read(Files.readString(file))
                    .map(Cib::root)
                    .orElseGet(() -> Element.of("cib"));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
