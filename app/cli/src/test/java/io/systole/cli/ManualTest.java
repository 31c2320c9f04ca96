package io.systole.cli;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TimeZone;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import picocli.CommandLine;

/// The manual can't go stale: its links lead somewhere, and its examples print what they show.
@Isolated("replaces the standard streams and the time zone")
class ManualTest {
    /// A block marked `checked` runs from the clone. One marked with an example's name runs in `systole dev`, optionally `after` a
    /// command that is not shown.
    private static final Pattern EXAMPLE =
            Pattern.compile("(?ms)^(```console (\\w+)(?: after ([^\n]*))?\n)(.*?)^```");

    private static final Pattern LINK = Pattern.compile("]\\((?!http)([^)#]*)(?:#([^)]*))?\\)");
    private static final Pattern CODE = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");

    private final TimeZone usualZone = TimeZone.getDefault();

    @BeforeEach
    void useTheZoneOfTheManual() {
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
    }

    @AfterEach
    void restoreTheZone() {
        TimeZone.setDefault(usualZone);
    }

    @Test
    void eachLinkLeadsToAFileAndItsHeading() throws IOException {
        var broken = new ArrayList<String>();
        for (Path page : Manual.pages())
            for (var link : LINK.matcher(Files.readString(page)).results().toList()) {
                Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                if (!Files.exists(target)
                        || (link.group(2) != null && !anchors(target).contains(link.group(2))))
                    broken.add(Manual.HOME.relativize(page) + ": " + link.group());
            }
        assertEquals(List.of(), broken);
    }

    private static List<String> anchors(Path page) throws IOException {
        return HEADING.matcher(CODE.matcher(Files.readString(page)).replaceAll(""))
                .results()
                .map(it ->
                        it.group(1)
                                .toLowerCase(Locale.ROOT)
                                .replaceAll("[^\\w -]", "")
                                .replace(' ', '-'))
                .toList();
    }

    @Test
    void theExamplesPrintWhatTheyShow() throws IOException {
        int examples = 0;
        for (Path page : Manual.pages()) {
            String text = Files.readString(page);
            examples += (int) EXAMPLE.matcher(text).results().count();
            Manual.assertHas(
                    page,
                    EXAMPLE.matcher(text)
                            .replaceAll(it ->
                                    Matcher.quoteReplacement(it.group(1) + session(it) + "```")));
        }
        assertTrue(examples > 10, "the examples were not found");
    }

    private static String session(MatchResult block) {
        return block.group(4)
                .lines()
                .filter(it -> it.startsWith("$ "))
                .map(line -> {
                    String command = withTool(line.replaceFirst("^\\$ (bin/)?systole ", ""));
                    return line
                            + "\n"
                            + (block.group(2).equals("checked")
                                    ? fromClone(command)
                                    : inDev(
                                            block.group(2),
                                            Optional.ofNullable(block.group(3)),
                                            command));
                })
                .collect(joining("\n"));
    }

    /// Advice would depend on the tools that are installed.
    private static String withTool(String command) {
        String name = command.split(" ", 2)[0];
        CommandLine named = Main.commandLine(name).getSubcommands().get(name);
        return command
                + (named != null && named.getCommandSpec().findOption("--tool") != null
                        ? " --tool pcs"
                        : "");
    }

    private static String fromClone(String command) {
        String home = Manual.HOME + "/";
        return Promised.systole(
                        Stream.of(command.split(" "))
                                .map(it -> it.startsWith("examples/") ? home + it : it)
                                .toArray(String[]::new))
                .output()
                .replace(home, "");
    }

    private static String inDev(String example, Optional<String> before, String command) {
        String script = before.map(it -> it + "\n").orElse("") + command + "\nwait 1\n";
        InputStream usual = System.in;
        System.setIn(new ByteArrayInputStream(script.getBytes(StandardCharsets.UTF_8)));
        try {
            String[] answers =
                    Promised.systole("dev", "--example", example, "--interactive", "--speed", "max")
                            .output()
                            .split("(?m)^systole> .*\n", -1);
            return answers[answers.length - 2];
        } finally {
            System.setIn(usual);
        }
    }
}
