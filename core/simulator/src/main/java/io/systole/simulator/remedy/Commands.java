package io.systole.simulator.remedy;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One change as each tool makes it, ready for the shell. A command is empty where the tool has none.
///
/// @param pacemaker by Pacemaker's own tools, which every cluster has
public record Commands(String systole, String pcs, String crmsh, String pacemaker) {
    static final Commands NONE = new Commands("", "", "", "");
    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");
    private static final Pattern PLACE = Pattern.compile("\\{(\\d)}");

    /// Puts the values in place of `{0}`, `{1}` …, and quotes each word that needs it.
    Commands with(Object... values) {
        // crmsh splits its arguments once more, and stumbles over the quotes in them.
        String crm = fill(crmsh, values);
        return new Commands(
                fill(systole, values),
                fill(pcs, values),
                crm.contains("\\") || crm.contains("\"") ? "" : crm,
                fill(pacemaker, values));
    }

    private static String fill(String template, Object[] values) {
        if (template.isEmpty()) return "";
        return Stream.of(template.split(" "))
                .map(word ->
                        PLACE.matcher(word)
                                .replaceAll(place ->
                                        Matcher.quoteReplacement(
                                                values[Integer.parseInt(place.group(1))]
                                                        .toString())))
                .map(word ->
                        PLAIN.matcher(word).matches()
                                ? word
                                : "'" + word.replace("'", "'\\''") + "'")
                .collect(joining(" "));
    }

    /// The command that needs neither pcs nor crmsh.
    String anywhere() {
        return systole.isEmpty() ? pacemaker : systole;
    }

    /// Lines that each make all the changes: Systole's own first, if it has a command for any of them.
    static List<String> lines(List<Commands> all) {
        var tools =
                new ArrayList<Function<Commands, String>>(List.of(Commands::pcs, Commands::crmsh));
        if (all.stream().anyMatch(it -> !it.systole.isEmpty())) tools.addFirst(Commands::systole);
        return tools.stream()
                .map(tool -> line(all, tool))
                .filter(it -> !it.isEmpty())
                .distinct()
                .toList();
    }

    static String line(List<Commands> all, Function<Commands, String> tool) {
        return all.stream()
                .map(it -> tool.apply(it).isEmpty() ? it.anywhere() : tool.apply(it))
                .filter(it -> !it.isEmpty())
                .collect(joining(" && "));
    }
}
