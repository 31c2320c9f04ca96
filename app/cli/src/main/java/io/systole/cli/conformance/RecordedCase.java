package io.systole.cli.conformance;

import java.util.List;
import java.util.regex.Pattern;

/// One of Pacemaker's recorded scheduler tests, which `systole conformance` runs.
///
/// @param arguments further command line arguments, as a shell would split them
public record RecordedCase(String name, List<String> arguments) {
    private static final Pattern QUOTED = Pattern.compile("'([^']*)'?|\"([^\"]*)\"?");
    private static final Pattern WORD = Pattern.compile("(?:" + QUOTED + "|[^ ])++");

    public RecordedCase {
        arguments = List.copyOf(arguments);
    }

    /// Reads a line of `cases.tsv`: the name comes first, arguments in the fifth column.
    static RecordedCase of(String line) {
        String[] columns = line.split("\t", -1);
        return new RecordedCase(columns[0], columns.length > 4 ? words(columns[4]) : List.of());
    }

    /// Splits at spaces, except inside quotes.
    private static List<String> words(String text) {
        return WORD.matcher(text)
                .results()
                .map(word -> QUOTED.matcher(word.group()).replaceAll("$1$2"))
                .toList();
    }
}
