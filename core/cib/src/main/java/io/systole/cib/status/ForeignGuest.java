package io.systole.cib.status;

import io.systole.model.ForeignText;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A guest that runs on a host and is no VM of the cluster, because it was removed or never added. `systoled` keeps those of its host
/// in a transient attribute: `vmstore-clone,iso-clone dns2|- appliance|? win`.
///
/// @param storage the resources that provide its disks, by the ids that constraints use; empty if that is unknown, and all count
public record ForeignGuest(String name, Optional<List<String>> storage) {
    public static final String ATTRIBUTE = "#systole-guests";

    public ForeignGuest {
        name = ForeignText.name(name);
    }

    public boolean mayUse(String resource) {
        return storage.map(it -> it.contains(resource)).orElse(true);
    }

    /// Returns a clause such as `dns2 runs on kvm2 outside the cluster`.
    public String describe(NodeName host) {
        return "%s runs on %s outside the cluster".formatted(name, host);
    }

    /// Returns the next step, as a clause.
    public String remedy() {
        return "shut it down or move it by hand, or give it to the cluster with `systole add %s`"
                .formatted(name);
    }

    public static String format(List<ForeignGuest> guests) {
        return guests.stream()
                .map(it ->
                        it.storage
                                        .map(ids -> ids.isEmpty() ? "-" : String.join(",", ids))
                                        .orElse("?")
                                + " "
                                + it.name)
                .collect(Collectors.joining("|"));
    }

    public static List<ForeignGuest> parse(String value) {
        return Stream.of(value.split("\\|", -1))
                .map(it -> it.split(" ", 2))
                .filter(words -> words.length == 2)
                .map(words -> new ForeignGuest(words[1], storage(words[0])))
                .toList();
    }

    private static Optional<List<String>> storage(String word) {
        return switch (word) {
            case "?" -> Optional.empty();
            case "-" -> Optional.of(List.of());
            default -> Optional.of(List.of(word.split(",")));
        };
    }
}
