package io.systole.control.past.trace;

import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.report.PastFencing;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A past change of a host's membership: it has joined, left, been lost or been fenced.
///
/// @param number the version of the first CIB that shows the event; empty if only the fencer reports the event
/// @param resources what went down with the host, without clones
/// @param by the host that did the fencing, if that is known
public record HostEvent(
        Optional<String> number,
        Instant at,
        NodeName host,
        Kind what,
        List<String> resources,
        Optional<NodeName> by) {
    public enum Kind {
        LOST,
        FENCED,
        FENCING_FAILED,
        /// An operator has confirmed that the host is off.
        CONFIRMED_OFF,
        /// The host is off, and no loss or fencing is known.
        LEFT,
        JOINED
    }

    /// How far apart in time the fencer and the CIB may report the same fencing.
    private static final Duration SAME_FENCING = Duration.ofSeconds(30);

    public HostEvent {
        resources = List.copyOf(resources);
    }

    public boolean concerns(String resourceOrHost) {
        return host.isSame(resourceOrHost) || resources.contains(resourceOrHost);
    }

    /// Adds what only the fencer knows: who has fenced, and the attempts that failed.
    ///
    /// @param fencings from the same period as the events
    public static List<HostEvent> withFencings(List<HostEvent> events, List<PastFencing> fencings) {
        var all = new ArrayList<>(events);
        for (PastFencing fencing : fencings) {
            if (fencing.action() == FenceAction.ON) continue;
            // A successful fencing that no host has carried out is an operator's confirmation.
            Kind kind =
                    !fencing.worked()
                            ? Kind.FENCING_FAILED
                            : fencing.by().isPresent() ? Kind.FENCED : Kind.CONFIRMED_OFF;
            Optional<HostEvent> same =
                    events.stream()
                            .filter(event -> event.mayBeSameAs(fencing))
                            .min(Comparator.comparing(event -> event.distance(fencing)));
            var reported =
                    new HostEvent(
                            same.flatMap(HostEvent::number),
                            same.map(HostEvent::at).orElse(fencing.at()),
                            fencing.host(),
                            kind,
                            same.map(HostEvent::resources).orElse(List.of()),
                            fencing.by());
            if (same.isPresent())
                all.replaceAll(event -> event.equals(same.get()) ? reported : event);
            else all.add(reported);
        }
        all.sort(Comparator.comparing(HostEvent::at));
        return List.copyOf(all);
    }

    /// Returns whether this event from the CIB may be the same as the fencing that the fencer reports. The CIB may show a
    /// fenced host as if it had left cleanly, so `LEFT` matches, too, unless it came before the fencing.
    private boolean mayBeSameAs(PastFencing fencing) {
        return fencing.worked()
                && host.isSame(fencing.host().value())
                && distance(fencing).compareTo(SAME_FENCING) < 0
                && (what == Kind.FENCED || (what == Kind.LEFT && !at.isBefore(fencing.at())));
    }

    private Duration distance(PastFencing fencing) {
        return Duration.between(at, fencing.at()).abs();
    }
}
