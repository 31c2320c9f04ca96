package io.systole.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Generates the reference of commands and exit codes from the definitions that `--help` uses.
class CommandReferenceTest {
    /// An option that this many commands have with the same meaning is described once.
    private static final int SHARED = 5;

    /// Most commands that change the cluster have all of these.
    private static final List<String> OF_REQUESTS =
            List.of(
                    "--plan",
                    "--yes",
                    "--reason",
                    "--no-wait",
                    "--timeout",
                    "--tool",
                    "--verbose",
                    "--output",
                    "--server");

    private final List<CommandSpec> commands = below(Main.commandLine()).toList();
    private final Map<String, Long> optionUses =
            uses(commands.stream().flatMap(it -> options(it).map(CommandReferenceTest::entry)));

    /// For each code, its entry with the meaning that it has for most commands.
    private final Map<Integer, String> usualCodes = new TreeMap<>();

    /// The command under which each other entry has been written.
    private final Map<String, String> written = new HashMap<>();

    @Test
    void theReferenceIsThatOfTheCode() throws IOException {
        uses(commands.stream().flatMap(CommandReferenceTest::exitCodes)).entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .forEach(it ->
                        usualCodes.put(Integer.valueOf(it.getKey().split("[ :]")[1]), it.getKey()));
        var page =
                new StringBuilder(
                        """
                        <!-- CommandReferenceTest generates this page from the commands' help. -->

                        # Commands and exit codes

                        `systole COMMAND --help` and `man systole-COMMAND` also have details and examples.

                        ## Shared options

                        `REQUEST-OPTIONS` stands for `%s`.

                        """
                                .formatted(String.join(" ", OF_REQUESTS)));
        optionUses.forEach((entry, count) -> page.append(count >= SHARED ? entry : ""));
        page.append(
                "\n## Exit codes\n\nThese are the usual meanings; a command lists those that differ. 70 is a bug in Systole.\n\n");
        usualCodes.values().forEach(page::append);
        page.append("\n## Commands\n");
        commands.forEach(it -> page.append(section(it)));
        Manual.assertHas(Manual.HOME.resolve("docs/reference/commands.md"), page.toString());
    }

    private static Stream<CommandSpec> below(CommandLine line) {
        return line.getSubcommands().values().stream()
                .distinct()
                .filter(it -> !it.getCommandName().equals("help"))
                .flatMap(it -> Stream.concat(Stream.of(it.getCommandSpec()), below(it)));
    }

    private static Map<String, Long> uses(Stream<String> entries) {
        return entries.collect(
                Collectors.groupingBy(it -> it, LinkedHashMap::new, Collectors.counting()));
    }

    private static Stream<OptionSpec> options(CommandSpec command) {
        return command.options().stream().filter(it -> !it.usageHelp());
    }

    private static Stream<String> exitCodes(CommandSpec command) {
        return command.usageMessage().exitCodeList().entrySet().stream()
                .map(it -> "- %s: %s\n".formatted(it.getKey().strip(), line(it.getValue())));
    }

    private String section(CommandSpec command) {
        String name = command.qualifiedName().replace("systole ", "");
        var shared = new ArrayList<String>();
        var own = new StringBuilder();
        for (OptionSpec option : options(command).toList()) {
            String entry = entry(option);
            if (optionUses.getOrDefault(entry, 0L) >= SHARED) shared.add(option.longestName());
            else {
                String first = written.putIfAbsent(entry, name);
                own.append(
                        first == null
                                ? entry
                                : "- `%s`: see `%s`.\n".formatted(option.longestName(), first));
            }
        }
        String codes =
                exitCodes(command)
                        .filter(it -> !usualCodes.containsValue(it) && !it.equals("- 0: done\n"))
                        .collect(Collectors.joining());
        if (!codes.isEmpty()) {
            String first = written.putIfAbsent(codes, name);
            own.append(
                    first == null
                            ? codes.replaceAll("(?m)^- ", "- Exit ")
                            : "- Exit codes: see `%s`.\n".formatted(first));
        }
        if (shared.containsAll(OF_REQUESTS)) {
            shared.removeAll(OF_REQUESTS);
            shared.addFirst("REQUEST-OPTIONS");
        }
        var synopsis = new ArrayList<String>();
        for (var it : command.positionalParameters())
            synopsis.add(
                    (it.required() ? "%s" : "[%s]")
                            .formatted(it.paramLabel() + (it.isMultiValue() ? "…" : "")));
        shared.forEach(it -> synopsis.add("[" + it + "]"));
        return "\n### %s\n\n%s%s\n%s"
                .formatted(
                        name,
                        synopsis.isEmpty() ? "" : "`" + String.join(" ", synopsis) + "`\n\n",
                        line(command.usageMessage().header()),
                        own.isEmpty() ? "" : "\n" + own);
    }

    private static String entry(OptionSpec option) {
        return "- `%s%s`: %s\n"
                .formatted(
                        String.join(", ", option.names()),
                        option.arity().max() > 0 ? " " + option.paramLabel() : "",
                        line(option.description()));
    }

    private static String line(String... lines) {
        return String.join(" ", lines)
                .replace("%n", " ")
                .replace("%%", "%")
                .replaceAll("\\s+", " ")
                .strip();
    }
}
