package io.systole.control.past.history;

import io.systole.control.past.trace.Downtime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A period in which the service of a VM with a check did not answer: from its first failed attempt or the VM's end, until its
/// check has passed again.
///
/// @param until empty while it lasts
public record ServiceOutage(String resource, Instant from, Optional<Instant> until) {
    /// The steps of one outage are in different CIBs, and have the times of different hosts.
    private static final Duration GAP = Duration.ofSeconds(3);

    /// Joins the periods of each VM that overlap or follow each other. The oldest comes first.
    public static List<ServiceOutage> merged(Stream<ServiceOutage> parts) {
        var all = new ArrayList<ServiceOutage>();
        parts.sorted(
                        Comparator.comparing(ServiceOutage::resource)
                                .thenComparing(ServiceOutage::from))
                .forEachOrdered(it -> {
                    boolean continues =
                            !all.isEmpty()
                                    && all.getLast().resource.equals(it.resource)
                                    && all.getLast()
                                            .until
                                            .filter(end -> end.plus(GAP).isBefore(it.from))
                                            .isEmpty();
                    all.add(continues ? all.removeLast().followedBy(it) : it);
                });
        all.sort(Comparator.comparing(ServiceOutage::from));
        return List.copyOf(all);
    }

    private ServiceOutage followedBy(ServiceOutage next) {
        return new ServiceOutage(
                resource,
                from,
                until.flatMap(end -> next.until.map(it -> it.isAfter(end) ? it : end)));
    }

    /// Returns how much of it lies in a period.
    public Duration within(Instant begin, Instant end) {
        return Collections.max(
                List.of(
                        Duration.ZERO,
                        Duration.between(
                                from.isAfter(begin) ? from : begin,
                                until.filter(end::isAfter).orElse(end))));
    }

    static ServiceOutage of(Downtime down) {
        return new ServiceOutage(down.resource(), down.from(), down.until());
    }
}
