package io.systole.control.text.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Maps command names of Pacemaker's tools, pcs and crmsh to those of `systole`, which accepts them as aliases.
public final class CommandAliases {
    private static final Map<String, String> OURS =
            Map.ofEntries(
                    Map.entry("standby", "drain"),
                    Map.entry("unstandby", "undrain"),
                    Map.entry("move", "migrate"),
                    Map.entry("ban", "avoid"),
                    Map.entry("clear", "unpin"),
                    Map.entry("unmanage", "maintenance on"),
                    Map.entry("manage", "maintenance off"),
                    Map.entry("disable", "stop"),
                    Map.entry("enable", "start"),
                    Map.entry("refresh", "cleanup"),
                    Map.entry("crm_mon", "status"));

    private CommandAliases() {}

    /// Returns Systole's name for the command, which may be two words.
    public static Optional<String> systoleCommand(String command) {
        return Optional.ofNullable(OURS.get(command));
    }

    /// Returns the command line with its alias replaced.
    public static List<String> translated(List<String> line) {
        Optional<String> ours = line.isEmpty() ? Optional.empty() : systoleCommand(line.getFirst());
        if (ours.isEmpty()) return line;
        var words = new ArrayList<>(List.of(ours.get().split(" ")));
        words.addAll(line.subList(1, line.size()));
        return List.copyOf(words);
    }

    public static String explanation(String command, String ours) {
        return "Here, '%s' is called '%s'.".formatted(command, ours);
    }
}
