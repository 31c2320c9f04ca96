package io.systole.cli.live;

import io.systole.cli.Promised;
import io.systole.cli.Promised.Answer;
import io.systole.control.history.CibUpdate;
import io.systole.http.json.JsonReader;
import io.systole.http.json.MalformedJson;
import io.systole.pacemaker.journal.Journal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A script gets the exit codes and JSON fields that it got before. `answers.txt` has commands that are typed one after the other.
class PromisedAnswersTest extends RehearsedCommands {
    /// In a command, NUMBER is the first number that the one before it has told.
    private static final Pattern NUMBER = Pattern.compile("\"number\": \"([^\"]+)\"");

    @TempDir Path directory = Path.of("");
    private int updates;

    @Test
    void commandsKeepTheirExitCodesAndFields() throws Exception {
        var promised = new ArrayList<String>();
        var offered = new LinkedHashSet<String>();
        try (var journal = new Journal(directory, Journal.USUALLY_KEPT)) {
            writeTo(journal);
            for (String paragraph : Files.readString(Promised.file("answers.txt")).split("\n\n")) {
                String command = paragraph.lines().findFirst().orElseThrow();
                paragraph
                        .lines()
                        .skip(1)
                        .forEach(fact -> promised.add(command + ": " + fact.strip()));
                facts(command).forEach(fact -> offered.add(command + ": " + fact));
            }
        }
        Promised.assertKept(promised, offered);
    }

    void writeTo(Journal journal) {
        Duration untilYesterday = Duration.between(cluster.now(), Instant.now()).minusDays(1);
        cluster.watch(document -> {
            updates++;
            try {
                journal.write(
                        cluster.now().plus(untilYesterday).plusMillis(updates),
                        new CibUpdate(document, Optional.empty()));
            } catch (IOException full) {
                throw new UncheckedIOException(full);
            }
        });
    }

    Set<String> facts(String command) throws MalformedJson {
        Answer answer = ask(command);
        var facts = new LinkedHashSet<>(List.of("exit " + answer.exitCode()));
        if (command.contains(" json") && !answer.output().isEmpty())
            addFields("", JsonReader.read(answer.output()), facts);
        return facts;
    }

    private Answer ask(String command) {
        String number =
                NUMBER.matcher(out)
                        .results()
                        .map(found -> found.group(1))
                        .findFirst()
                        .orElse("none");
        String line = command.replace("NUMBER", number).replace("JOURNAL", directory.toString());
        String[] words = line.split(" ");
        return ClusterCommands.all().containsKey(words[0])
                ? new Answer(type(line), out)
                : Promised.systole(words);
    }

    private static void addFields(String path, @Nullable Object value, Set<String> fields) {
        switch (value) {
            case null -> {}
            case Map<?, ?> object ->
                    object.forEach((name, part) -> addFields(path + "." + name, part, fields));
            case List<?> list -> {
                fields.add(path + "[]");
                list.forEach(part -> addFields(path + "[]", part, fields));
            }
            case Number _ -> fields.add(path + " number");
            case Boolean _ -> fields.add(path + " boolean");
            default -> fields.add(path + " string");
        }
    }
}
