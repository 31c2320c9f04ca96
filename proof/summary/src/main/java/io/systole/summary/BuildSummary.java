package io.systole.summary;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Prints what a build has skipped: the tests in the reports of Surefire and Failsafe, and the lines of each module's `skipped.txt`.
///
///     Summary PROJECT BUILD-DIRECTORY START-OF-THE-BUILD
public final class BuildSummary {
    private static final int MOST_NAMES = 3;

    private BuildSummary() {}

    public static void main(String[] arguments) throws IOException {
        System.out.println();
        lines(Path.of(arguments[0]), arguments[1], Instant.parse(arguments[2]))
                .forEach(System.out::println);
        System.out.println();
    }

    /// @param started files that are older come from an earlier build, and are ignored
    static List<String> lines(Path project, String buildDirectory, Instant started)
            throws IOException {
        var lines = new ArrayList<String>();
        var skips = new ArrayList<Skip>();
        for (Path module : modules(project)) {
            Path output = module.resolve(buildDirectory);
            Path notes = output.resolve("skipped.txt");
            if (isWrittenSince(notes, started))
                for (String line : Files.readAllLines(notes)) lines.add("  * " + line);
            for (String reports : List.of("surefire-reports", "failsafe-reports"))
                for (Path report : children(output.resolve(reports)))
                    if (report.getFileName().toString().matches("TEST-.*\\.xml")
                            && isWrittenSince(report, started)) skips.addAll(Skip.in(report));
        }
        skips.stream()
                .collect(groupingBy(Skip::reason, TreeMap::new, toList()))
                .forEach((reason, tests) -> {
                    lines.add("  * " + reason);
                    lines.add("      " + describe(tests));
                });
        lines.add(0, lines.isEmpty() ? "This build skipped nothing." : "This build skipped:");
        return lines;
    }

    private static String describe(List<Skip> tests) {
        List<String> names = tests.stream().map(Skip::testClass).distinct().sorted().toList();
        int shown = Math.min(names.size(), MOST_NAMES);
        return "%d %s in %s%s"
                .formatted(
                        tests.size(),
                        tests.size() == 1 ? "test" : "tests",
                        String.join(", ", names.subList(0, shown)),
                        shown < names.size() ? " and " + (names.size() - shown) + " more" : "");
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
