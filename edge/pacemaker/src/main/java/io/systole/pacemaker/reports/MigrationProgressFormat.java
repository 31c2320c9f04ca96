package io.systole.pacemaker.reports;

import io.systole.control.report.MigrationProgress;
import io.systole.model.LenientParser;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Formats and parses the progress of a host's migrations as one node attribute: `vm1 0.34 125000000 12 3 20,vm2 0.50 - - - -`.
/// Each entry has the VM and the components of its [MigrationProgress], with `-` for an absent one.
public final class MigrationProgressFormat {
    public static final String ATTRIBUTE = "systole-migrations";

    private MigrationProgressFormat() {}

    public static String write(Map<String, MigrationProgress> migrations) {
        return migrations.entrySet().stream()
                .map(each -> write(each.getKey(), each.getValue()))
                .collect(Collectors.joining(","));
    }

    private static String write(String resource, MigrationProgress progress) {
        return String.format(
                Locale.ROOT,
                "%s %.2f %s %s %s %s",
                resource,
                progress.share(),
                write(progress.rate()),
                write(progress.left()),
                write(progress.round()),
                write(progress.throttle()));
    }

    private static String write(OptionalLong number) {
        return number.isPresent() ? Long.toString(number.getAsLong()) : "-";
    }

    /// Skips entries in an unknown format, which another version may have written.
    public static Map<String, MigrationProgress> read(String text) {
        var migrations = new TreeMap<String, MigrationProgress>();
        for (String each : text.split(",")) {
            String[] words = (each + " - -").split(" ");
            if (words.length < 6 || !words[1].matches("[01]\\.\\d+")) continue;
            migrations.put(
                    words[0],
                    new MigrationProgress(
                            Double.parseDouble(words[1]),
                            LenientParser.integer(words[2]),
                            LenientParser.integer(words[3]),
                            LenientParser.integer(words[4]),
                            LenientParser.integer(words[5])));
        }
        return migrations;
    }
}
