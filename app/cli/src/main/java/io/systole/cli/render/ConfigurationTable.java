package io.systole.cli.render;

import io.systole.control.past.history.ConfigurationHistory;
import io.systole.control.past.history.ConfigurationHistory.Change;
import io.systole.control.text.output.Columns;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/// Formats the table of `systole config history`, with a line for each changed setting.
public final class ConfigurationTable {
    private ConfigurationTable() {}

    /// @param zone the time zone for display
    /// @param showsAll whether to include Systole's own bookkeeping entries
    public static String of(ConfigurationHistory history, ZoneId zone, boolean showsAll) {
        var time = new HistoryText(zone);
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("N", "WHEN", "WHO", "WHAT"));
        int omitted = 0;
        for (Change change : history.changes()) {
            List<String> lines = showsAll ? change.changes() : change.edits();
            // The first configuration has no predecessor to compare it with.
            if (rows.size() == 1) lines = List.of("the oldest configuration of this time");
            else if (change.changes().isEmpty())
                lines = List.of("no setting, only order, ids or comments");
            if (lines.isEmpty()) {
                omitted++;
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
                + (omitted == 0
                        ? ""
                        : "Left out: %d with nothing but Systole's own bookkeeping. --all shows it.\n"
                                .formatted(omitted));
    }
}
