package io.systole.control.text.format;

import io.systole.model.Commands;
import io.systole.model.Tool;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The settings for text output: its width, the syntax of suggested commands, the detail and the time zone.
///
/// @param width          in columns; commands and tables may be wider
/// @param tool           whose commands are shown
/// @param prefersSystole whether Systole's own command is shown instead, if there is an equivalent one
/// @param verbose        shows all fixes, with their simulated results and the commands of all tools
/// @param zone           of the times shown; without one they stay in ISO 8601, as for programs
public record Display(
        int width, Tool tool, boolean prefersSystole, boolean verbose, Optional<ZoneId> zone) {
    public static final int DEFAULT_WIDTH = 100;
    public static final int MIN_WIDTH = 60;

    /// The settings for an unknown reader, which suggest commands that work on every cluster.
    public static final Display PORTABLE =
            new Display(
                    DEFAULT_WIDTH,
                    Tool.PACEMAKER,
                    /* prefersSystole= */ true,
                    /* verbose= */ false,
                    /* zone= */ Optional.empty());

    private static final Pattern TIME =
            Pattern.compile("(?<=\\b(?:at|until|from|since) )\\d{4}-\\d\\d-\\d\\dT[\\d:.]{8,}Z");

    /// Converts the times in a text to the reader's zone. The scheduler knows no time zone, so its sentences have UTC.
    public String localized(String text) {
        return zone.map(it -> localized(text, it)).orElse(text);
    }

    public static String localized(String text, ZoneId zone) {
        return TIME.matcher(text)
                .replaceAll(it -> {
                    try {
                        return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss")
                                .format(Instant.parse(it.group()).atZone(zone));
                    } catch (DateTimeParseException quoted) {
                        return it.group();
                    }
                });
    }

    /// Returns one line for each step; if verbose, a line for each tool.
    public List<String> commands(List<Commands> steps) {
        if (!verbose)
            return steps.stream()
                    .map(it -> prefersSystole ? it.preferringSystole(tool) : it.forTool(tool))
                    .filter(it -> !it.isEmpty())
                    .toList();
        var lines = new ArrayList<String>();
        for (String line : Commands.alternatives(steps))
            lines.add(lines.isEmpty() ? line : "or: " + line);
        return List.copyOf(lines);
    }
}
