package io.systole.cli;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Generates the reference of commands and exit codes from the definitions that `--help` uses.
class CommandReferenceTest {
    @Test
    void theReferenceIsThatOfTheCode() throws IOException {
        List<CommandSpec> commands = below(Main.commandLine()).toList();
        var page =
                new StringBuilder(
                        """
                        <!-- CommandReferenceTest generates this page. Change the commands' help, and run it with -Drewrite. -->

                        # Commands and exit codes

                        `systole COMMAND --help` and `man systole-COMMAND` have the same text.

                        | command | purpose |
                        |---|---|
                        """);
        for (CommandSpec it : commands)
            page.append(
                    "| [`%s`](#%s) | %s |\n"
                            .formatted(
                                    it.qualifiedName(),
                                    it.qualifiedName("-"),
                                    cell(it.usageMessage().header())));
        page.append(exitCodes(commands));
        commands.forEach(it -> page.append(section(it)));
        Manual.assertHas(Manual.HOME.resolve("docs/reference/commands.md"), page.toString());
    }

    private static Stream<CommandSpec> below(CommandLine line) {
        return line.getSubcommands().values().stream()
                .distinct()
                .filter(it ->
                        !it.getCommandName().equals("help")
                                && !it.getCommandSpec().usageMessage().hidden())
                .flatMap(it -> Stream.concat(Stream.of(it.getCommandSpec()), below(it)));
    }

    /// Each with the meaning that it has for most commands.
    private static String exitCodes(List<CommandSpec> commands) {
        var meanings = new TreeMap<Integer, Map<String, Integer>>();
        for (CommandSpec command : commands)
            command.usageMessage()
                    .exitCodeList()
                    .forEach((code, meaning) ->
                            meanings.computeIfAbsent(
                                            Integer.valueOf(code.strip()), _ -> new TreeMap<>())
                                    .merge(meaning, 1, Integer::sum));
        var text =
                new StringBuilder(
                        "\n## Exit codes\n\nThese are the usual meanings. Each command lists its own. 70 is a bug in Systole: please report it with the archive of `systole report`.\n\n| code | meaning |\n|--:|---|\n");
        meanings.forEach((code, all) ->
                text.append(
                        "| %d | %s |\n"
                                .formatted(
                                        code,
                                        cell(
                                                Collections.max(
                                                                all.entrySet(),
                                                                Map.Entry.comparingByValue())
                                                        .getKey()))));
        return text.toString();
    }

    private static String section(CommandSpec command) {
        var usage = command.usageMessage();
        var text = new StringBuilder("\n## %s\n\n".formatted(command.qualifiedName()));
        text.append((cell(usage.header()) + " " + cell(usage.description())).strip()).append('\n');
        var arguments =
                Stream.<ArgSpec>concat(
                                command.positionalParameters().stream(),
                                command.options().stream().filter(it -> !it.usageHelp()))
                        .filter(it -> !it.hidden())
                        .toList();
        if (!arguments.isEmpty()) text.append("\n| argument | meaning |\n|---|---|\n");
        for (ArgSpec it : arguments)
            text.append("| `%s` | %s |\n".formatted(cell(label(it)), cell(it.description())));
        if (!usage.exitCodeList().isEmpty()) text.append("\n| exit code | meaning |\n|--:|---|\n");
        usage.exitCodeList()
                .forEach((code, meaning) ->
                        text.append("| %s | %s |\n".formatted(code.strip(), cell(meaning))));
        if (usage.footer().length > 0)
            text.append("\n```\n")
                    .append(String.join("\n", usage.footer()).stripIndent().strip())
                    .append("\n```\n");
        return text.toString();
    }

    private static String label(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? String.join(", ", option.names())
                        + (option.arity().max() > 0 ? " " + option.paramLabel() : "")
                : argument.paramLabel();
    }

    private static String cell(String... lines) {
        return String.join(" ", lines)
                .replace("%n", " ")
                .replace("%%", "%")
                .replace("|", "\\|")
                .replaceAll("\\s+", " ")
                .strip();
    }
}
