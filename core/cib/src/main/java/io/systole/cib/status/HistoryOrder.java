package io.systole.cib.status;

import io.systole.model.ExitCode;
import io.systole.model.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Orders the history entries of a resource by age, as far as the entries show it.
///
/// Operations on one node are numbered. Between nodes only the times of the last change can be compared. The order is
/// not always transitive, so the entries are sorted by a plain merge sort that doesn't check for it.
/// `List.sort` could throw. The comparison and the order of equal entries are the same as in Pacemaker.
public final class HistoryOrder {
    private HistoryOrder() {}

    /// Sorts the entries, oldest first. Entries that compare equal end up in *reverse* document order.
    public static List<HistoryEntry> sorted(List<HistoryEntry> inDocumentOrder) {
        return inDocumentOrder.size() < 2 ? inDocumentOrder : sort(inDocumentOrder.reversed());
    }

    /// Moves the failure of a recurring monitor to the end if that failure is the latest result. A recurring monitor keeps the
    /// call id of its first run. Its failure would therefore sort before probes and monitors that have a higher call id but
    /// reported earlier, and their results would hide the failure.
    public static List<HistoryEntry> withLateFailureLast(List<HistoryEntry> sorted) {
        for (int at = 0; at < sorted.size() - 1; at++) {
            HistoryEntry failure = sorted.get(at);
            if (!failure.interval().isRecurring() || !failure.isLastFailure()) continue;
            boolean isLatest =
                    sorted.subList(at + 1, sorted.size()).stream()
                            .allMatch(it -> isOutdatedBy(failure, it));
            if (!isLatest) break;
            var moved = new ArrayList<>(sorted);
            moved.add(moved.remove(at));
            return moved;
        }
        return sorted;
    }

    /// Whether the entry says nothing newer than the failure: it is a notification, or another monitor that reported
    /// earlier and did not find the resource stopped.
    private static boolean isOutdatedBy(HistoryEntry failure, HistoryEntry entry) {
        return entry.task().equals(Task.NOTIFY)
                || (entry.task().equals(Task.MONITOR)
                        && !entry.key().equals(failure.key())
                        && entry.exitCode() != ExitCode.NOT_RUNNING
                        && byTime(entry, failure) < 0);
    }

    private static List<HistoryEntry> sort(List<HistoryEntry> entries) {
        if (entries.size() < 2) return entries;
        int half = (entries.size() + 1) / 2;
        return merge(sort(entries.subList(0, half)), sort(entries.subList(half, entries.size())));
    }

    private static List<HistoryEntry> merge(List<HistoryEntry> left, List<HistoryEntry> right) {
        var merged = new ArrayList<HistoryEntry>(left.size() + right.size());
        int i = 0;
        int j = 0;
        while (i < left.size() && j < right.size()) {
            merged.add(compare(left.get(i), right.get(j)) <= 0 ? left.get(i++) : right.get(j++));
        }
        merged.addAll(left.subList(i, left.size()));
        merged.addAll(right.subList(j, right.size()));
        return merged;
    }

    /// Returns the newest matching entry.
    public static Optional<HistoryEntry> newest(
            List<HistoryEntry> entries, Predicate<HistoryEntry> matches) {
        HistoryEntry newest = null;
        for (HistoryEntry entry : entries) {
            if (!matches.test(entry)) continue;
            if (newest == null || isNewer(entry, newest)) newest = entry;
        }
        return Optional.ofNullable(newest);
    }

    /// Whether the first entry is known to be newer than the second.
    public static boolean isNewer(HistoryEntry entry, HistoryEntry other) {
        return compare(other, entry) < 0;
    }

    /// Returns a negative number if a happened before b, 0 if the order is unknown. Call ids decide on one node, and times
    /// between nodes. A pending operation has the call id −1, so its transition decides.
    public static int compare(HistoryEntry a, HistoryEntry b) {
        boolean sameNode = isSame(a.node(), b.node());
        if (sameNode && a.id().equals(b.id())) return 0;
        if (a.callId() == -1 && b.callId() == -1) return 0;
        if (sameNode && a.callId() >= 0 && a.callId() < b.callId()) return -1;
        if (sameNode && b.callId() >= 0 && b.callId() < a.callId()) return 1;
        if (a.callId() >= 0 && b.callId() >= 0) return byTime(a, b);
        return byTransition(a, b);
    }

    /// Compares two one-time operations on different nodes: negative if a happened before b, 0 if the order is unknown.
    ///
    /// Uses the numbers of the transitions, which don't depend on the hosts' clocks. They are comparable only if the
    /// transition keys have the same UUID, which identifies the controller that has run them. Otherwise, and within one
    /// transition, the times of the last change decide, except between the halves of a migration.
    public static int compareAcrossNodes(HistoryEntry a, HistoryEntry b) {
        var keyOfA = keyOf(a);
        var keyOfB = keyOf(b);
        boolean numbered =
                !a.interval().isRecurring()
                        && !b.interval().isRecurring()
                        && keyOfA.isPresent()
                        && keyOfB.isPresent()
                        && keyOfA.get().uuid().equals(keyOfB.get().uuid());
        if (numbered) {
            long transitionOfA = keyOfA.get().transition();
            long transitionOfB = keyOfB.get().transition();
            if (transitionOfA >= 0 && transitionOfB >= 0 && transitionOfA != transitionOfB)
                return Long.compare(transitionOfA, transitionOfB);
            if (transitionOfA == transitionOfB
                    && a.task().isMigration()
                    && b.task().isMigration()
                    && !a.task().equals(b.task())) return a.task().equals(Task.MIGRATE_TO) ? -1 : 1;
        }
        return byTime(a, b);
    }

    /// Whether an operation has begun while one on another node was still running. That takes a change of the DC, because a
    /// controller awaits its own operations before it begins the next transition.
    public static boolean beginsBeforeEnd(HistoryEntry later, HistoryEntry earlier) {
        return later.lastChange() < earlier.end()
                && !keyOf(later)
                        .map(TransitionKey::uuid)
                        .equals(keyOf(earlier).map(TransitionKey::uuid));
    }

    private static boolean isSame(Optional<String> a, Optional<String> b) {
        if (a.isEmpty() || b.isEmpty()) return a.isEmpty() && b.isEmpty();
        return a.get().equalsIgnoreCase(b.get());
    }

    private static int byTime(HistoryEntry a, HistoryEntry b) {
        if (a.lastChange() >= 0 && a.lastChange() < b.lastChange()) return -1;
        if (b.lastChange() >= 0 && b.lastChange() < a.lastChange()) return 1;
        return 0;
    }

    /// Compares two entries of which one is still pending. The pending entry is the later one if both belong to the same
    /// transition, or if their transition keys have different UUIDs. Otherwise the transition numbers decide.
    /// As in Pacemaker, the transition number −1 counts as the latest.
    private static int byTransition(HistoryEntry a, HistoryEntry b) {
        var keyOfA = keyOf(a);
        var keyOfB = keyOf(b);
        if (keyOfA.isEmpty() || keyOfB.isEmpty()) return 0;
        long transitionOfA = keyOfA.get().transition();
        long transitionOfB = keyOfB.get().transition();
        if (!keyOfA.get().uuid().equals(keyOfB.get().uuid()) || transitionOfA == transitionOfB) {
            return a.callId() < 0 ? 1 : -1;
        }
        if (transitionOfA == -1) return 1;
        if (transitionOfB == -1) return -1;
        return Long.compare(transitionOfA, transitionOfB);
    }

    private static Optional<TransitionKey> keyOf(HistoryEntry entry) {
        return entry.attribute("transition-magic").flatMap(TransitionKey::ofMagic);
    }
}
