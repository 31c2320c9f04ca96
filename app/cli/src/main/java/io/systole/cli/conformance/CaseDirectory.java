package io.systole.cli.conformance;

import io.systole.cli.command.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A directory of recorded scheduler test cases, such as Pacemaker's `cts/scheduler`. It has the subdirectories `xml`, `exp`,
/// `dot`, `scores` and `summary` with a file per case, and optionally `cases.tsv`.
public record CaseDirectory(Path path) {
    private static final String INPUT_SUFFIX = ".xml";
    private static final String TIME_NOTICE = "Setting effective cluster time: ";

    /// Returns the cases that `cases.tsv` lists below its header; without that file, one for each `xml/NAME.xml`, sorted by
    /// name.
    ///
    /// @throws IOException if the list or the directory can't be read
    public List<RecordedCase> cases() throws IOException {
        if (!hasList()) return casesOfInputs();
        return Files.readAllLines(list()).stream()
                .skip(1)
                .filter(line -> !line.isEmpty())
                .map(RecordedCase::of)
                .toList();
    }

    private List<RecordedCase> casesOfInputs() throws IOException {
        try (var files = Files.list(inputs())) {
            return files.filter(file -> !Files.isDirectory(file))
                    .map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(INPUT_SUFFIX) && !name.startsWith("."))
                    .map(name -> name.substring(0, name.length() - INPUT_SUFFIX.length()))
                    .sorted()
                    .map(name -> new RecordedCase(name, List.of()))
                    .toList();
        }
    }

    boolean hasList() {
        return Files.exists(list(), LinkOption.NOFOLLOW_LINKS);
    }

    Path list() {
        return path.resolve("cases.tsv");
    }

    Path inputs() {
        return path.resolve("xml");
    }

    Path document(RecordedCase testCase) {
        return inputs().resolve(testCase.name() + INPUT_SUFFIX);
    }

    Path expected(RecordedCase testCase, OutputKind kind) {
        return file(path, testCase, kind);
    }

    /// Returns the value of `-t` with which the expected summary was recorded, if any.
    Optional<String> recordedTime(RecordedCase testCase) {
        try {
            return Files.readAllLines(expected(testCase, OutputKind.SUMMARY)).stream()
                    .filter(line -> line.startsWith(TIME_NOTICE))
                    .map(line -> line.substring(TIME_NOTICE.length()).strip())
                    .findFirst();
        } catch (IOException _) {
            // Only a hint is lost. The comparison reports an unreadable file.
            return Optional.empty();
        }
    }

    private static Path file(Path directory, RecordedCase testCase, OutputKind kind) {
        return directory
                .resolve(kind.extension())
                .resolve(testCase.name() + "." + kind.extension());
    }

    /// Saves the outputs of a case in a directory of the same layout, and deletes the files of outputs that are absent.
    static void write(Path directory, RecordedCase testCase, Map<OutputKind, String> texts) {
        for (OutputKind kind : OutputKind.values()) {
            Path file = file(directory, testCase, kind);
            String text = texts.get(kind);
            try {
                Files.createDirectories(file.getParent());
                if (text == null) Files.deleteIfExists(file);
                else Files.writeString(file, text);
            } catch (IOException failure) {
                throw new Failure(
                        Failure.IO,
                        FileProblem.describe(file, failure) + "\nGive --out a writable directory.");
            }
        }
    }
}
