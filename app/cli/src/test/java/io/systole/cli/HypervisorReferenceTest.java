package io.systole.cli;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.model.GuestCapability;
import io.systole.model.GuestKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Generates the manual's table of features by hypervisor from [GuestKind].
class HypervisorReferenceTest {
    @Test
    void theTableIsThatOfTheCode() throws IOException {
        var table = new StringBuilder(row("feature", GuestKind::label));
        table.append("|---".repeat(GuestKind.values().length + 1)).append("|\n");
        for (GuestCapability it : GuestCapability.values())
            table.append(
                    row(
                            it.feature(),
                            kind ->
                                    kind.has(it)
                                            ? "yes"
                                            : kind.lacks(it) ? "**no**" : "not needed"));
        Path page = Manual.HOME.resolve("docs/reference/hypervisors.md");
        String around = Files.readString(page);
        String pattern = "(?m)^\\| feature .*\n(\\|.*\n)*";
        assertTrue(Pattern.compile(pattern).matcher(around).find(), "the table is missing");
        Manual.assertHas(
                page, around.replaceFirst(pattern, Matcher.quoteReplacement(table.toString())));
    }

    private static String row(String first, Function<GuestKind, String> cell) {
        return Stream.of(GuestKind.values())
                .map(cell)
                .collect(joining(" | ", "| " + first + " | ", " |\n"));
    }
}
