package io.systole.summary;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The tests in the reports of Surefire and Failsafe, and the lines of each module's `skipped.txt`.
record BuildResults(List<TestResult> tests, List<String> notBuilt) {

    /// @param started files that are older come from an earlier build, and are ignored
    static BuildResults read(Path project, String buildDirectory, Instant started)
            throws IOException {
        var tests = new ArrayList<TestResult>();
        var notBuilt = new ArrayList<String>();
        for (Path module : modules(project)) {
            Path output = module.resolve(buildDirectory);
            Path notes = output.resolve("skipped.txt");
            if (isWrittenSince(notes, started)) notBuilt.addAll(Files.readAllLines(notes));
            for (String reports : List.of("surefire-reports", "failsafe-reports"))
                for (Path report : children(output.resolve(reports)))
                    if (report.getFileName().toString().matches("TEST-.*\\.xml")
                            && isWrittenSince(report, started)) tests.addAll(TestResult.in(report));
        }
        return new BuildResults(tests, notBuilt);
    }

    List<TestResult> skipped() {
        return tests.stream().filter(it -> !it.skipReason().isEmpty()).toList();
    }

    /// Modules are two levels below the project, as `core/cib`.
    private static List<Path> modules(Path project) throws IOException {
        var modules = new ArrayList<Path>();
        for (Path layer : children(project)) modules.addAll(children(layer));
        return modules;
    }

    private static List<Path> children(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) return List.of();
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    private static boolean isWrittenSince(Path file, Instant time) throws IOException {
        return Files.exists(file) && !Files.getLastModifiedTime(file).toInstant().isBefore(time);
    }
}
