package io.systole.hosts.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// How often a host was lost in the seconds after a change of a disk, and what came of it.
final class WindowScore {
    /// The stated limit: a guest whose host is lost so soon after a change may lose writes or stay down.
    static final Duration WINDOW = Duration.ofSeconds(10);

    enum Outcome {
        UNHARMED,
        LOST_WRITES,
        STAYED_DOWN
    }

    /// @param delay from the change of a guest's disk to the loss of its host
    record Hit(Duration delay, Outcome outcome) {}

    private final List<List<Hit>> hostLosses = new ArrayList<>();
    private final List<DiskChange> changes = new ArrayList<>();

    void add(DiskChange change) {
        changes.add(change);
    }

    /// @param hits one for each guest of the host that was within the window
    void addHostLoss(List<Hit> hits) {
        hostLosses.add(List.copyOf(hits));
    }

    @Override
    public String toString() {
        return """
        %d changes of disks, %d hosts lost, %d of them within %d s of a change
        of those, %d lost writes and %d left a VM down; the longest delay from change to loss among them: %s
        the longest time from a change until the CIB knew of it: %s
        %d changes were still unknown at the next change or when their host went down, the oldest after: %s\
        """
                .formatted(
                        changes.size(),
                        hostLosses.size(),
                        lossesWith(_ -> true),
                        WINDOW.toSeconds(),
                        lossesWith(hit -> hit.outcome() == Outcome.LOST_WRITES),
                        lossesWith(hit -> hit.outcome() == Outcome.STAYED_DOWN),
                        longest(
                                hostLosses.stream()
                                        .flatMap(List::stream)
                                        .filter(hit -> hit.outcome() != Outcome.UNHARMED)
                                        .map(Hit::delay)),
                        longest(changes.stream().flatMap(it -> it.discovery().stream())),
                        unknown().count(),
                        longest(unknown().map(DiskChange::ignorance)));
    }

    private Stream<DiskChange> unknown() {
        return changes.stream().filter(it -> it.discovery().isEmpty());
    }

    private long lossesWith(Predicate<Hit> wanted) {
        return hostLosses.stream().filter(hits -> hits.stream().anyMatch(wanted)).count();
    }

    private static String longest(Stream<Duration> times) {
        return times.max(Comparator.naturalOrder()).map(WindowScore::seconds).orElse("none");
    }

    static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
    }
}
