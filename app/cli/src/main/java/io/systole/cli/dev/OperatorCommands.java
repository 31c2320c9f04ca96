package io.systole.cli.dev;

import io.systole.cli.command.CommandLines;
import io.systole.cli.command.Failure;
import io.systole.cli.live.ClusterCommands;
import io.systole.control.request.execution.OperatedCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/// Runs the ordinary `systole` commands against the simulated cluster of `systole dev --interactive`. They get `--yes` and, with
/// few exceptions, `--no-wait`, because the session owns the keyboard and the clock.
final class OperatorCommands {
    /// Commands and options that would reach outside the simulation, or never return.
    private static final List<String> UNAVAILABLE =
            List.of("history", "config", "--server", "--work", "--ready", "--watch");

    /// Commands that don't get `--no-wait`, because they have more to do after changing the CIB: `balance` makes further moves,
    /// and `check` runs the new service check.
    private static final List<String> WAITING = List.of("balance", "check");

    private final Map<String, Supplier<CommandSpec>> commands;

    OperatorCommands(OperatedCluster cluster) {
        commands = new LinkedHashMap<>(ClusterCommands.all(() -> cluster));
        // The session has its own `wait`, which advances the simulated time.
        commands.remove("wait");
    }

    record Result(int exitCode, String text) {}

    List<String> names() {
        return List.copyOf(commands.keySet());
    }

    List<String> help() {
        return commands.values().stream()
                .map(Supplier::get)
                .filter(it -> !UNAVAILABLE.contains(it.name()))
                .map(it -> "%-20s %s".formatted(it.name(), it.usageMessage().header()[0]))
                .toList();
    }

    /// @param words a command line that begins with one of [#names]
    Result run(List<String> words) {
        var text = new StringWriter();
        var out = new PrintWriter(text);
        var line = new CommandLine(Objects.requireNonNull(commands.get(words.getFirst())).get());
        CommandLines.configure(line)
                .setOut(out)
                .setErr(out)
                .setExecutionStrategy(OperatorCommands::execute);
        int exitCode = line.execute(words.stream().skip(1).toArray(String[]::new));
        return new Result(exitCode, text.toString());
    }

    /// Refuses what is unavailable in the simulation, presets the session's options, and then runs the command.
    private static int execute(ParseResult parsed) {
        CommandLine line = parsed.asCommandLineList().getLast();
        for (String word : UNAVAILABLE)
            if (parsed.commandSpec().name().equals(word)
                    || line.getParseResult().hasMatchedOption(word)) {
                line.getErr()
                        .printf(
                                "'%s' is not available at this prompt. It works in another terminal, with the address that `systole dev --serve` prints at its start.%n",
                                word);
                return Failure.USAGE;
            }
        for (OptionSpec option : line.getCommandSpec().options())
            switch (option.longestName()) {
                case "--yes" -> option.setValue(true);

                case "--no-wait" -> {
                    if (!WAITING.contains(line.getCommandName())) option.setValue(true);
                }
                // A command that does wait, such as a fencing, gets a time limit so that the prompt
                // returns. For `check` the option is a setting of the VM, so it is left alone.
                case "--timeout" -> {
                    if (option.getValue() == null && !line.getCommandName().equals("check"))
                        option.setValue(line.getCommandName().equals("balance") ? "2h" : "10m");
                }
                default -> {}
            }
        return new CommandLine.RunLast().execute(parsed);
    }
}
