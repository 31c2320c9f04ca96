package io.systole.summary;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// Prints what a build has skipped.
///
///     BuildSummary PROJECT BUILD-DIRECTORY START-OF-THE-BUILD
public final class BuildSummary {
    private static final int MOST_NAMES = 3;

    private BuildSummary() {}

    public static void main(String[] arguments) throws IOException {
        System.out.println();
        lines(BuildResults.read(Path.of(arguments[0]), arguments[1], Instant.parse(arguments[2])))
                .forEach(System.out::println);
        System.out.println();
    }

    static List<String> lines(BuildResults results) {
        var lines = new ArrayList<String>();
        results.notBuilt().forEach(line -> lines.add("  * " + line));
        results.skipped().stream()
                .collect(groupingBy(TestResult::skipReason, TreeMap::new, toList()))
                .forEach((reason, tests) -> {
                    lines.add("  * " + reason);
                    lines.add("      " + describe(tests));
                });
        lines.add(0, lines.isEmpty() ? "This build skipped nothing." : "This build skipped:");
        return lines;
    }

    private static String describe(List<TestResult> tests) {
        List<String> names = tests.stream().map(TestResult::testClass).distinct().sorted().toList();
        int shown = Math.min(names.size(), MOST_NAMES);
        return "%d %s in %s%s"
                .formatted(
                        tests.size(),
                        tests.size() == 1 ? "test" : "tests",
                        String.join(", ", names.subList(0, shown)),
                        shown < names.size() ? " and " + (names.size() - shown) + " more" : "");
    }
}
