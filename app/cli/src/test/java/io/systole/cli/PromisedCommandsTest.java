package io.systole.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cli.command.PolicyConverter;
import io.systole.model.Policy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Each promised command, option and exit code still exists.
@Isolated("replaces the standard streams")
class PromisedCommandsTest {
    /// This many arguments stand for any number.
    private static final int MANY = 3;

    private static final List<String> READ_ONLY =
            List.of(
                    ("|status|wait|doctor|why|why-not|history|history show|config|config history|config diff|fence status|maintenance"
                                    + "|maintenance status|scheduler|scheduler status|simulate|audit|review|report|dev|conformance|completion|help")
                            .split("\\|"));

    @Test
    void commandsKeepTheirOptionsArgumentsAndExitCodes() throws IOException {
        List<String> offered = describe("systole", Main.commandLine());
        Promised.assertKept(
                Promised.oneByOne(Promised.lines("commands.txt")), Promised.oneByOne(offered));
        Promised.renew("commands.txt", offered);
    }

    @Test
    void eachCommandThatChangesSomethingHasAPlan() {
        assertEquals(
                List.of(),
                withoutPlan("", Main.commandLine()).filter(it -> !READ_ONLY.contains(it)).toList());
    }

    private static Stream<String> withoutPlan(String name, CommandLine command) {
        return Stream.concat(
                Stream.of(name).filter(_ -> command.getCommandSpec().findOption("--plan") == null),
                command.getSubcommands().values().stream()
                        .distinct()
                        .flatMap(
                                it -> withoutPlan((name + " " + it.getCommandName()).strip(), it)));
    }

    @Test
    void theWordsOfOtherToolsKeepTheirMeaning() throws IOException {
        for (String line : Promised.lines("other-words.txt")) {
            String[] words = line.split(": ");
            var ours = Promised.systole((words[1] + " --help").split(" "));
            assertEquals(
                    new Promised.Answer(0, ours.output()),
                    Promised.systole(words[0], "--help"),
                    line);
        }
    }

    /// A line for the command, and for each one below it.
    static List<String> describe(String name, CommandLine command) {
        var lines = new ArrayList<String>();
        lines.add(name + ": " + String.join(", ", offers(command.getCommandSpec())));
        command.getSubcommands()
                .forEach((word, below) -> lines.addAll(describe(name + " " + word, below)));
        return lines;
    }

    private static List<String> offers(CommandSpec command) {
        var offers = new ArrayList<String>();
        int least = 0;
        int most = 0;
        for (ArgSpec argument : command.positionalParameters()) {
            least += argument.arity().min();
            most += Math.min(argument.arity().max(), MANY);
            offers.addAll(words(argument));
        }
        for (int count = least; count <= most; count++) offers.add("arguments " + count);
        if (command.options().stream().noneMatch(OptionSpec::required)) offers.add("no option");
        for (OptionSpec option : command.options()) {
            for (String name : option.names()) {
                if (option.arity().min() == 0) offers.add(name);
                if (option.arity().max() > 0) offers.add(name + " VALUE");
                if (option.isMultiValue()) offers.add(name + " repeated");
                words(option).forEach(word -> offers.add(name + " " + word));
            }
        }
        command.usageMessage()
                .exitCodeList()
                .keySet()
                .forEach(code -> offers.add("exit " + code.strip()));
        return offers;
    }

    private static List<String> words(ArgSpec argument) {
        if (argument.type() == Policy.class) return PolicyConverter.KNOWN;
        if (!argument.type().isEnum()) return List.of();
        return Stream.of(argument.type().getEnumConstants())
                .map(word -> word.toString().toLowerCase(Locale.ROOT))
                .toList();
    }
}
