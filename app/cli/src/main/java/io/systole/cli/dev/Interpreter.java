package io.systole.cli.dev;

import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.text.format.CommandAliases;
import io.systole.control.text.output.AnsiColors;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Parses a line typed in `systole dev --interactive`, and dispatches it to a `systole` command, a fault command or the session.
final class Interpreter {
    private static final List<String> OWN_HELP =
            List.of(
                    "truth                what really runs where, whatever the cluster believes",
                    "wait [SECONDS]       wait that long, or until the cluster is idle",
                    "help                 this list; COMMAND --help shows the options",
                    "quit                 the end");
    private static final List<String> NOTES =
            List.of(
                    "Commands run as with --yes and, but for balance and check, --no-wait. A maintenance run reboots each empty host by itself.",
                    "A script waits after each line, unless the line ends with &.");

    /// Matches one word. Quotes preserve spaces, as in a shell.
    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|\\S)++");

    private final DevCluster dev;
    private final AnsiColors colors;
    private final OperatorCommands commands;
    private final Map<NodeName, String> refusedDrains = new LinkedHashMap<>();

    Interpreter(DevCluster dev, AnsiColors colors) {
        this.dev = dev;
        this.colors = colors;
        this.commands = new OperatorCommands(dev.operated());
    }

    /// What the session is to do after a line.
    sealed interface Reply {
        record Output(List<String> lines) implements Reply {}

        /// Nothing more is read until the cluster is idle.
        record Wait() implements Reply {}

        /// Nothing more is read until this much simulated time has passed.
        record Pass(Duration time) implements Reply {}

        record Quit() implements Reply {}
    }

    /// Returns the words that a line can begin with.
    List<String> words() {
        var own = Stream.concat(FaultCommands.HELP.stream(), OWN_HELP.stream());
        return Stream.concat(commands.names().stream(), own.map(it -> it.split(" ", 2)[0]))
                .toList();
    }

    /// Returns a message for each host whose last drain was refused.
    List<String> refusedDrains() {
        return refusedDrains.values().stream().distinct().toList();
    }

    Reply reply(String line) {
        // As in a shell, "#" begins a comment and quotes are removed. A leading "systole" is
        // optional.
        List<String> typed =
                WORD.matcher(line)
                        .results()
                        .map(MatchResult::group)
                        .takeWhile(it -> !it.startsWith("#"))
                        .dropWhile("systole"::equals)
                        .map(it -> it.replaceAll("(['\"])(.*?)\\1", "$2"))
                        .toList();
        if (typed.isEmpty()) return output("");
        String first = typed.getFirst();
        return switch (first) {
            case "truth" -> new Reply.Output(SimulatedState.of(dev, colors).lines());
            case "wait" ->
                    typed.size() == 1
                            ? new Reply.Wait()
                            : new Reply.Pass(
                                    Duration.ofSeconds(LenientParser.atLeast(typed.get(1), 1)));
            case "help", "?" ->
                    new Reply.Output(
                            Stream.of(commands.help(), FaultCommands.HELP, OWN_HELP, NOTES)
                                    .flatMap(List::stream)
                                    .toList());
            case "quit", "exit" -> new Reply.Quit();
            default -> {
                var alias =
                        CommandAliases.systoleCommand(first)
                                .map(it -> CommandAliases.explanation(first, it) + "\n");
                yield output(
                        alias.orElse("") + runCommandOrFault(CommandAliases.translated(typed)));
            }
        };
    }

    private static Reply output(String text) {
        return new Reply.Output(text.lines().toList());
    }

    private String runCommandOrFault(List<String> words) {
        String first = words.getFirst();
        if (commands.names().contains(first)) return run(words);
        try {
            return new FaultCommands(dev, words)
                    .inject()
                    .orElseGet(() ->
                            "There is no command '%s'. %s"
                                    .formatted(
                                            first,
                                            NameLookup.guess(first, words(), "Try 'help'.")));
        } catch (Failure failure) {
            return failure.getMessage();
        }
    }

    /// Runs a `systole` command, and returns its output. It also records which drains were refused, because that affects
    /// the exit code of the session.
    private String run(List<String> words) {
        var result = commands.run(words);
        String first = words.getFirst();
        if (!first.matches("drain|undrain|maintenance") || words.contains("--plan"))
            return result.text();
        // A later command that succeeds for a host clears the host's refusal.
        for (var host : dev.cluster().hosts()) {
            if (!words.contains(host.name().value())) continue;
            if (result.exitCode() == 0) refusedDrains.remove(host.name());
            else if (result.exitCode() == ExitCodes.BLOCKED && !first.equals("undrain"))
                refusedDrains.put(
                        host.name(), "`%s` was refused.".formatted(String.join(" ", words)));
        }
        return result.text();
    }
}
