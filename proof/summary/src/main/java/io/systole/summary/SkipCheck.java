package io.systole.summary;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;

/// Prints each skip of a build that is not a line of a list, and then ends with 1. A named class without any result counts as skipped.
///
///     SkipCheck PROJECT BUILD-DIRECTORY START-OF-THE-BUILD LIST [CLASS...]
public final class SkipCheck {
    private SkipCheck() {}

    public static void main(String[] arguments) throws IOException {
        var results =
                BuildResults.read(Path.of(arguments[0]), arguments[1], Instant.parse(arguments[2]));
        var skips = new TreeSet<>(results.notBuilt());
        results.skipped().forEach(it -> skips.add(it.testClass() + ": " + it.skipReason()));
        for (String name : List.of(arguments).subList(4, arguments.length))
            if (results.tests().stream().noneMatch(it -> it.testClass().equals(name)))
                skips.add(name + ": none of its tests was reported");
        Files.readAllLines(Path.of(arguments[3])).forEach(skips::remove);
        skips.forEach(System.out::println);
        if (!skips.isEmpty()) System.exit(1);
    }
}
