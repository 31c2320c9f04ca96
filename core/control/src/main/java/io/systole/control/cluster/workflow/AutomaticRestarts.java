package io.systole.control.cluster.workflow;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ResourceSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The times at which a VM was last restarted for its failing check. They are in a meta-attribute, so that the limit holds
/// whichever host restarts it.
public final class AutomaticRestarts {
    static final String ATTRIBUTE = "systole-restarts";

    /// The most restarts within [#PERIOD].
    public static final int LIMIT = 3;

    public static final Duration PERIOD = Duration.ofHours(1);

    private AutomaticRestarts() {}

    /// Returns those of the last [#PERIOD], the oldest first.
    public static List<Instant> recent(Element vm, Instant now) {
        return ResourceSettings.value(vm, ATTRIBUTE).stream()
                .flatMap(it -> Stream.of(it.split(" ")))
                .filter(it -> it.matches("\\d{1,12}"))
                .map(it -> Instant.ofEpochSecond(Long.parseLong(it)))
                .filter(it -> Duration.between(it, now).abs().compareTo(PERIOD) <= 0)
                .toList();
    }

    public static List<Instant> recent(Element document, String vm, Instant now) {
        return ResourceSettings.find(document, vm).map(it -> recent(it, now)).orElse(List.of());
    }

    public static Element with(Element document, String vm, Instant now) {
        return ResourceSettings.with(
                document,
                vm,
                ATTRIBUTE,
                Stream.concat(recent(document, vm, now).stream(), Stream.of(now))
                        .map(it -> Long.toString(it.getEpochSecond()))
                        .collect(Collectors.joining(" ")));
    }
}
