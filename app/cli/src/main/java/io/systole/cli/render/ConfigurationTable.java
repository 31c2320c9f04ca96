package io.systole.cli.render;

import io.systole.control.history.ConfigurationHistory;
import io.systole.control.history.ConfigurationHistory.Change;
import io.systole.control.output.Columns;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/// The changes of the configuration, a line for each setting.
public final class ConfigurationTable {
    private ConfigurationTable() {}

    /// @param zone in which times are shown
    /// @param isWhole with Systole's own bookkeeping
    public static String of(ConfigurationHistory history, ZoneId zone, boolean isWhole) {
        var time = new HistoryText(zone);
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("N", "WHEN", "WHO", "WHAT"));
        int folded = 0;
        for (Change change : history.changes()) {
            List<String> lines = isWhole ? change.changes() : change.edits();
            if (rows.size() == 1) lines = List.of("the oldest configuration of this time");
            else if (change.changes().isEmpty())
                lines = List.of("no setting, only order, ids or comments");
            if (lines.isEmpty()) {
                folded++;
                continue;
            }
            rows.add(
                    List.of(
                            change.number(),
                            time.time(change.at()),
                            change.by().orElse("?"),
                            lines.getFirst()));
            for (String line : lines.subList(1, lines.size())) rows.add(List.of("", "", "", line));
        }
        return Columns.of(rows)
                + (folded == 0
                        ? ""
                        : "Left out: %d with nothing but Systole's own bookkeeping. --all shows it.\n"
                                .formatted(folded));
    }
}
