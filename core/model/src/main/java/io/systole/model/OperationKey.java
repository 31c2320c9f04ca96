package io.systole.model;

import java.util.Optional;

/// The key that identifies one operation of one resource: `web_monitor_10000`.
public record OperationKey(String resource, TaskName task, long intervalMillis) {
    private static final String[] NOTIFICATION_PREFIXES = {
        "confirmed-post_notify", "confirmed-pre_notify", "post_notify", "pre_notify"
    };

    /// Parses a key from the right, because resource names may contain underscores. The tasks `migrate_to` and `migrate_from` and
    /// notifications contain underscores too. Empty if the text is not such a key.
    public static Optional<OperationKey> parse(String text) {
        // The shortest possible key has the form "a_b_0".
        if (text.length() < 5) return Optional.empty();
        int last = text.lastIndexOf('_');
        if (last <= 0) return Optional.empty();
        var interval = LenientParser.integer(text.substring(last + 1));
        if (interval.isEmpty()) return Optional.empty();
        String head = text.substring(0, last);
        int cut = head.lastIndexOf('_');
        if (cut <= 0) return Optional.empty();
        if (head.endsWith("_migrate_to") || head.endsWith("_migrate_from"))
            cut = head.lastIndexOf('_', cut - 1);
        for (String prefix : NOTIFICATION_PREFIXES) {
            if (head.substring(0, cut).endsWith("_" + prefix)) {
                cut = cut - prefix.length() - 1;
                break;
            }
        }
        return Optional.of(
                new OperationKey(
                        head.substring(0, cut),
                        TaskName.of(head.substring(cut + 1)),
                        interval.getAsLong()));
    }

    @Override
    public String toString() {
        return resource + "_" + task + "_" + intervalMillis;
    }
}
