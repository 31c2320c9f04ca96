package io.systole.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("replaces the standard streams")
class AlgorithmPageTest {
    private static final Pattern EXAMPLE =
            Pattern.compile("\\$ bin/systole (.*) \\| grep -E '(.*)'\n([^`]*)");

    @Test
    void theCommandsPrintWhatThePageShows() throws IOException {
        Path home = Path.of(System.getProperty("systole.home"));
        String page = Files.readString(home.resolve("docs/development/algorithm.md"));
        var examples = EXAMPLE.matcher(page).results().toList();
        assertEquals(3, examples.size());
        for (var example : examples) {
            String[] arguments = example.group(1).split(" ");
            arguments[1] = home.resolve(arguments[1]).toString();
            var printed = Promised.systole(arguments).output().lines();
            var wanted = Pattern.compile(example.group(2)).asPredicate();
            assertEquals(example.group(3).lines().toList(), printed.filter(wanted).toList());
        }
    }
}
