package io.systole.scheduler.facts.transfer;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/// The format of the node attribute that records when a drain began, and which primitives and groups ran on the host then.
public final class DrainNote {
    /// The name of the permanent node attribute. Its value has the form `2026-01-05T08:00:00Z ran=web,db`.
    public static final String ATTRIBUTE = "systole-drain";

    private static final String RAN = " ran=";

    private DrainNote() {}

    public static Optional<Instant> parseSince(String note) {
        try {
            return Optional.of(Instant.parse(note.split(" ", 2)[0]));
        } catch (DateTimeParseException malformed) {
            return Optional.empty();
        }
    }

    /// Formats resources as the `ran=` suffix of an attribute's value.
    public static String ranText(List<String> resources) {
        return resources.isEmpty() ? "" : RAN + String.join(",", resources);
    }

    public static List<String> parseRan(String note) {
        String[] parts = note.split(RAN, 2);
        return parts.length < 2 ? List.of() : List.of(parts[1].split(","));
    }
}
